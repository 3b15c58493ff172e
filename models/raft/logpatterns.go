package raft

import "strings"

// logPatterns are the built-in patterns for text logs. They are matched against lines with single spaces.
// A name in braces is an abbreviation.
var logPatterns = strings.NewReplacer(
	// The beginning of a line whose meaning is certain: only times, a source position and a level or dslogs topic.
	"{begin}", `^(?:[ \[\]:|-]|\d[\d/:.,TZ+-]{4,}\d[Zz]?|\w+\.go:\d+|\b(?:INFO|DEBUG|WARN|TRACE|CLNT|CMIT|DROP|ERRO|`+
		`LEAD|LOG1|LOG2|PERS|SNAP|TERM|TEST|TIMR|TRCE|VOTE)\b)*`,
	"{self}", `(?:(?:server|node|peer) )?(?<node>S\d+|\b\d{1,3})\]?:?`,
	"{other}", `(?:(?:server|node|peer|candidate) )?(?<from>S?\d+)`,
	"{header}", `(?<node>S\d+) \[T(?<currentTerm>\d+) (?<role>[FCL])\]`,
	"{in}", `,? (?:(?:in|at|for|of) )?\(?(?:term[ :=]*|T:?)`,
	"{end}", `\)?[.!]*$`,
	"{leads}", `(?:became|becomes|(?:was |is )?elected(?: as)?|has become) (?:the )?(?:new )?leader`,
	"{grants}", `(?:vote[ds] for|grant(?:s|ed|ing) (?:its |a )?vote to)`,
	"{applies}", `appl(?:ied|ies)`,
	"{literal}", `(?<value>-?[\d.]*\d|"[^"]*")`,
	"{command}", `(?:command|cmd|value)[ :=]+`,
	"{value}", `(?<value>\S+|[\w.&]*\{.*\}|"[^"]*")`,
	"{atIndex}", `index[ :=]+(?<index>\d+)`,
	"{id}", `[0-9a-f]+`,
	"{etcd}", `(?:(?:INFO:?|\bI \||\braft:|\binfo) |"msg":"|\.go:\d+:? |^)(?<node>[0-9a-f]+)`,
	// Parts of guesses.
	"{peer}", `(?:server |node |peer )?(?<from>S?\d+)\b`,
	"{anyPeer}", `(?:the )?[a-z]*[ :=\[(#-]{0,2}(?<from>\d+)\b`,
	"{thenTerm}", `(?:\D*T(?:erm)?[ :=]*(?<term>\d+))?`,
	"{become}", `(?:becom|became|convert)\w* (?:to )?`,
	"{word}", `(?:[Ss]erver|[Nn]ode|[Pp]eer|[Rr]aft|me)`,
	"{stop}", `(?:$|[,.!:(]| (?:now|in|at|for|of|with|term)\b)`,
	"{starts}", `(?:(?:re)?start(?:ed|ing)|initiali[sz]\w+|init|created|make|boot\w*)`,
	"{stores}", `\b(?:appl(?:y|ie[ds]|ying)|committed)\b`,
	"{match}", `(?:.*\b(?:MI|match ?index)[:= ]+(?<index>-?\d+))?`,
	"{changed}", `(?:is |set |updated |advanced )?`,
	"{grant}", "HandleRequestVoteRequest granted=",
	"{reply}", "HandleRequestVoteResponse granted=",
	"{request}", "HandleAppendEntriesRequest",
).Replace(valuePatterns + libraryPatterns + certainPatterns + guessPatterns)

// valuePatterns find the node of a line and its values.
const valuePatterns = `
\b(?<node>S\d+)\b
(?:\b{word}[ =]?|\[)(?<node>\d+)(?:$|[^\w/])
^(?:[\d/:.-]{5,} )*(?:\[\w+\] )?(?<node>\d) [A-Za-z]
\[T:?(?<currentTerm>\d+)[ ,]+(?<role>[FCL])[a-z]*\]
^[\W\d]*(?:S|(?:rf\.)?{word}[ =]?|\[)\d+\W*(?:T|[Tt]erm)[ :=]*(?<currentTerm>\d+)
(?i)\b(?:(?:cur(?:rent)?_?)?term(?: is)?[ :=\[(]*|T:?)(?<anyTerm>\d+)
(?i)\b(?:prev ?log ?index|PLI)[:= ]+(?<prevLogIndex>-?\d+)
(?i)\b(?:prev ?log ?term|PLT)[:= ]+(?<prevLogTerm>-?\d+)
(?i)\b(?:leader ?commit|LC)[:= ]+(?<leaderCommit>-?\d+)
(?i)\b(?:N|entries|len\(entries\))[:= ]+(?<entries>\d+)\b

(?:^|\s)(?:=== RUN|Test \(\w+\):)  => anew
`

// libraryPatterns read the default logs of etcd's Raft and of hashicorp/raft. Both have steps that the model lacks,
// such as pre-votes, so only their statements are checked.
const libraryPatterns = `
{etcd} became leader at term (?<term>\d+)(?:$|")                         => states leader
{etcd} became candidate at term (?<term>\d+)(?:$|")                      => states candidate
{etcd} became (?:follower|pre-candidate) at term (?<term>\d+)(?:$|")     => states term
\b(?<node>{id}) \[.*\] cast MsgVote for (?<from>{id}) \[.*\] at term (?<term>\d+)  => states vote
\b(?<from>{id}) received MsgVoteResp from (?<about>{id}) at term (?<term>\d+)      => states vote
raft\.node: {id} (?:elected leader|changed leader from {id} to) (?<about>{id}) at term (?<term>\d+)  => states leader
newRaft (?<node>{id}) \[peers: \[.*\], term: 0,                          => states start
\bMsg(?:Pre)?Vote|switched to configuration|{etcd} is starting a new election at term|raft\.node: |newRaft {id} \[  =>

entering candidate state: node="Node at (?<node>\S+) \[\w+\]" term=(?<term>\d+)   => states candidate
Node at (?<node>\S+) \[Candidate\] entering Candidate state in term (?<term>\d+)  => states candidate
entering leader state: leader="Node at (?<node>\S+) \[\w+\]"             => states leader
Node at (?<node>\S+) \[Leader\] entering Leader state                    => states leader
: election won: term=(?<term>\d+)                                        => states leader
: vote granted: from=(?<about>\S+) term=(?<term>\d+) tally=              => states vote
: Vote granted from (?<about>\S+) in term (?<term>\d+)\. Tally           => states vote
: (?:asking for (?:pre-)?vote:|(?:pre-)?voting for self:|pre-vote \w+[:,]|calculated votes|votes: needed)  =>
: (?:lost leadership because|rejecting (?:pre-)?vote request|received a requestPreVote|duplicate requestVote)  =>
: (?:heartbeat timeout reached|Election timeout reached|failed to make requestVote|entering follower state)  =>
Suffrage:Voter|\{Voter |: election won: tally=|: Election won\. Tally|: Votes needed:  =>
`

// certainPatterns describe whole lines that allow only one reading: the dslogs style, and plain sentences with a term.
const certainPatterns = `
{begin}(?<node>S\d+) Converting to Candidate, calling election T:(?<currentTerm>\d+)$  => Timeout
{begin}(?<node>S\d+) <- (?<from>S\d+) Got vote$                                        => {reply}true
{begin}(?<node>S\d+) Achieved Majority for T(?<currentTerm>\d+) \(\d+\), converting to Leader$  => BecomeLeader
{begin}(?<node>S\d+) -> (?<to>S\d+) Sending PLI: -?\d+ PLT: -?\d+ N: \d+ LC: -?\d+(?: - .*)?$   =>? AppendEntries
{begin}(?<node>S\d+) Received AppendEntries at T\d+ PLI: -?\d+ PLT: -?\d+ N: \d+$      =>? {request}
{begin}(?<node>S\d+) <- (?<from>S\d+) OK Append MI: (?<index>-?\d+)$  =>? HandleAppendEntriesResponse success=true
{begin}(?<node>S\d+) Commit index now (?<commitIndex>\d+)(?: at T\d+)?$ =>? AdvanceCommitIndex | after {request}

{begin}{header} starting election$                                    => Timeout
{begin}{header} granted vote to {other}{in}(?<term>\d+)$              => {grant}true
{begin}{header} vote from {other}, have (?<votesGranted>\d+)/\d+$     => {reply}true
{begin}{header} became leader$                                        => BecomeLeader

(?i){begin}{self} {leads}{in}(?<currentTerm>\d+){end}                 => BecomeLeader
(?i){begin}{self} won (?:the )?election{in}(?<currentTerm>\d+){end}   => BecomeLeader
(?i){begin}{self} {grants} {other}{in}(?<term>\d+){end}               => {grant}true
(?i){begin}{self} start(?:s|ed|ing) (?:an |the )?election{in}(?<currentTerm>\d+){end}  => Timeout
(?i){begin}{self} is (?:now )?(?:the )?leader{in}(?<term>\d+){end}    => states leader
(?i){begin}{self} bec(?:ame|omes) (?:a )?follower{in}(?<term>\d+){end}  => states term
(?i){begin}{self} {applies} (?:{command}{value}|(?:entry )?{literal}) at {atIndex}{end}  => states applied
(?i){begin}{self} {applies} (?:entry )?(?:at )?{atIndex}[,:]? {command}{value}$  => states applied
(?i){begin}{self} {applies} (?:entry|index) (?<index>\d+): (?:{command}{value}|{literal})$  => states applied
(?i){begin}{self} {applies} entry (?:at )?(?:index )?(?<index>\d+) (?:of|with) term (?<term>\d+){end}  => states applied
`

// guessPatterns look for the words of the Raft paper anywhere in a line.
const guessPatterns = `
# mcheck_guesses
^(?:--- (?:PASS|FAIL)|\.\.\. Passed|PASS$|FAIL$|ok \S+ [\d.]+s|Test\b.*\.\.\.$)  => anew

# elections
(?i)-> *(?<to>S\d+)\b.*request ?vote\D*T:?(?<term>\d+)                => RequestVote
(?i)request ?vote from (?<from>S\d+)\D*T:?(?<term>\d+).*newer         => UpdateTerm type=RequestVoteRequest
(?i)pre-?vot|pre-?candidate|\b(?:whether|should|would|might)\b        =>
(?i)(?:refus|den|reject)\w* (?:\w+ )?vote (?:to|for) {peer}{thenTerm} => {grant}false
(?i)(?:\bnot?|\bcannot|n't) (?:grant\w* (?:\w+ )?vote (?:to|for)|vot(?:e|ing) for) {peer}{thenTerm}  => {grant}false
(?i)voted for \S+ (?:previously|before)\b.*\bvotes for {anyPeer}      => {grant}true
(?i)(?:already |\bha(?:s|ve|d) |'ve |\b(?:as|since|because) (?:\w+ )?|[,(] ?)voted for  =>
(?i)(?:grant\w* (?:\w+ )?vote (?:to|for)|\bvot(?:e|es|ed|ing) for) {peer}{thenTerm}     => {grant}true
(?i)<- *(?<from>S\d+)\b.*got vote                                     => {reply}true
(?i)(?:request|ask|refus|den|reject)\w* (?:for )?(?:an? |the )?votes? from  =>
(?i)\bvote from {peer}\W+(?:(?:was |is )?(?:not granted|denied|rejected|refused)|(?:granted\W+)?false)  => {reply}false
(?i)(?:\bvote from|vote granted by) {peer}(?:.*have (?<votesGranted>\d+)/)?  => {reply}true
(?i)(?:\bnot|\bcannot|n't) start\w* (?:an |new |a new )?election|start\w* (?:\w+ )?election time  =>
(?i)start\w* (?:an? |the |new |a new )?election|{become}(?:a )?candidate(?:.*\bT:?(?<currentTerm>\d+))?  => Timeout
(?i)(?:set|stop|new|check|random)\w* (?:\w+ ){0,2}election time       =>
(?i)election time(?:out|r)(?: (?:re)?set| ignored| is|[ :=(]*\d)      =>
(?i)election time(?:out|r (?:expire|elapse|fire))                     => Timeout
(?i)majority for T:?(?<currentTerm>\d+)                               => BecomeLeader
(?i)(?:\bnot|\bcannot|n't|fail\w* to|\b(?:that|sees|saw) (?:\w+ )?S?\d+) (?:has )?{become}(?:the |a )?leader  =>
(?i){become}(?:the |a )?leader                                        => BecomeLeader

# replication
(?i)-> *(?<to>S\d+)\b.*(?:sending|append ?entries|heart ?beat)        =>? AppendEntries
(?i)<- *(?<from>S\d+)\b.*\bok\b.*\bappend{match}                      =>? HandleAppendEntriesResponse success=true
(?i)append ?entries ?(?:reply|resp|result|ack)                        =>
(?i)(?:receiv\w*|recv|got) (?:an? )?(?:append ?entries|heart ?beat)(?: from (?:leader )?{peer})?  =>? {request}
(?i)commit ?(?:index|idx) {changed}(?:now|to) (?<commitIndex>\d+)     =>? AdvanceCommitIndex | after {request}

# statements
(?i)\b(?:not|no|cannot|another|other|refus\w*|reject\w*|den[yi]\w*)\b.*(?:leader|vot)|n't .*(?:leader|vot)  =>
(?i)\b(?:vot(?:e|es|ed|ing)|grant\w*(?: \w+)?) (?:to|for|->) {anyPeer}  => states vote
(?i)\b(?:is|am|'m|as|to|now|elected) (?:now )?(?:the |a )?(?:new )?leader{stop}  => states leader
(?i)\bw[io]ns? (?:the )?election                                      => states leader
(?i){stores} (?:an? )?snapshot at                                     =>
(?i){stores}.*\b{atIndex}.*\b{command}(?<value>.+)                    => states applied
(?i){stores} (?:an? )?(?:entry|log|command) at {atIndex}: (?<value>.+)  => states applied
(?i){stores} (?:an? )?(?:entry|entries|log|command) at                =>
(?i){stores}.*\b{command}(?<value>.+?)[ ,]*(?: at )?\b{atIndex}       => states applied
(?i){stores} (?:entry )?(?<value>.+?) at {atIndex}                    => states applied
(?i){stores} (?:entry|index) (?<index>\d+): (?<value>.+)              => states applied
(?i)\d\W* (?:is |was )?{starts}(?: up)?{stop}  => states start
`
