package raft

import (
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

const (
	denials   = `(?i)\b(?:no|not|cannot|never)\b|n't|refus|reject|den[yi]|already|false|fail`
	snapshots = `(?i)snap|compact|快照`

	become = `(?:\bbec[oa]m\w* ?(?:to )?|\b(?:convert|turn|chang|switch|transit|promot)\w*(?: [\w ]*?\b(?:in)?to)? |` +
		`(?:follower|candidate)\W*(?:>|→|\bto)\W*)(?:the |a )?(?:new )?(?:state ?)?`
	leadsNow = `\b(?:is|am|'m|now|elected(?: as)?) (?:now )?(?:the |a )?(?:new )?leader`
	wins     = `\bw[io]ns? (?:the |for )?(?:election|leader)`
	nodeWord = `(?:[Ss]erver?|[Nn]ode|[Pp]eer|[Rr]aft|me)`
)

// logVocabulary recognises the lines and keys that the patterns should have read.
var logVocabulary = &catalog.Consensus{
	Candidacy: "Timeout", Vote: "HandleRequestVoteRequest", Victory: "BecomeLeader",
	Variables: strings.Fields("currentTerm role votedFor log commitIndex votesGranted nextIndex matchIndex restarts"),
	Fields: strings.Fields(`type from to term granted success index entry entries lastLogIndex lastLogTerm prevLogIndex
		prevLogTerm leaderCommit`),
	Relevant: `(?i)vot|grant|elect|candid|leader|append|commit|restart|crash|票|选举|install|transfer|catch`,
	Voting:   `(?i)vot|grant|票`,
	Unread: []catalog.Hint{{
		Records: "a vote", Unless: denials + `|timer|self`,
		Match: `(?i)grant|\bvot(?:e|es|ed|ing) +(?:to|for|on|yes)\b|\bvoted\b|投|` +
			`\b(?:yes|accept|approv|agree|giv|gave|cast).*vot`,
	}, {
		Records: "a new leader", Unless: denials,
		Match: `(?i)(?:[>→]|\b(?:bec[oa]m\w*|now|new|into|candidate\W+to))\W*(?:the |a |state)?leader\b|` +
			`\belected|\bw[io]ns?\b|当选|成为`,
	}, {
		Records: "a new leader", Match: `(?i)(?:\b|_|state|become)lead(?:er|ership|s|ing)\b`,
		Unless: denials + `|sen[dt]|rec[ev]|heart|append|commit|entr[yi]|index|snap|command|repl[yi]|follow|connect|lost`,
	}, {
		Records: "an applied entry", Unless: snapshots,
		Match: `(?i)(?:\b|_)(?:appl(?:y|ie[ds]|ying)(?:\b|_|msg|log|entr|command)|execut).*\d`,
	}},
	Snapshots:     snapshots,
	CheckedEvents: `leader|elect|vot|appl(?:y|ie)`,
	VictoryEvents: `^(?:leaderelected|elected(?:leader)?|wonelection|electionwon)$`,
}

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
	"{start}", `^(?:[\d/:.,TZ+-]{4,} |\w+\.go:\d+:? |\[[A-Za-z][\w -]*\][ :]*|(?-i:[A-Z]{3,5}) )*`,
	"{asks}", `\b(?:request|ask|sen[dt]|g[eo]t|rec[ev]|wait)\w*`,
	"{role}", `(?i:follower|candidate|leader)`,
	"{anyPeer}", `(?:the )?[a-z]*[ :=\[(#-]{0,3}(?<from>\d+)\b`,
	"{thenTerm}", `(?:\D*\bT(?:erm)?[ :=]*(?<term>\d+))?`,
	"{become}", become,
	"{isLeader}", leadsNow,
	"{wins}", wins,
	"{victory}", `(?:`+become+`leader|`+leadsNow+`|`+wins+`)`,
	"{word}", nodeWord,
	"{named}", `(?:\b(?:`+nodeWord+`|candidate)[ :=(\[-]{0,2}|\bS)`,
	"{reports}", `(?:[,;]|\d\W?:|\b(?:that|says|sees|saw|knows|thinks|believes|learn\w*|finds|found))`,
	"{about}", `(?<about>\d{1,3})[\])]?(?: term \d+:)? (?:has |was )?`,
	"{pause}", `(?:$|[,.]| (?:in|at|for) )`,
	"{unless}", `\b(?:whether|should|would|might|try|tries|trying|will|if)\b`,
	"{never}", `(?:\b(?:not?|cannot|never|fail\w*|unable|who|someone|else|before|until|can|may)\b|n't )`,
	"{aims}", `\b(?:need|want|attempt|hop[ei]|wait)\w* (?:\w+ )*to `,
	"{refuses}", `\b(?:not?|cannot|never|unable|refus\w*|reject\w*|den[yi]\w*|declin\w*)\b`,
	"{ownTerm}", `\W{1,4}(?:at |in )?(?:current ?|cur)?T(?:erm)?\W{0,3}(?<currentTerm>\d+)`,
	"{subject}", `\W?(?:state of )?(?:S|[pn]|(?:rf\.)?(?:server?|node|peer|raft|me|id)\W{0,3})?(?<node>\d{1,3})`,
	"{stop}", `(?:$|[,.!:({\[]| [(\[]| (?:now|in|at|for|of|with|term)\b)`,
	"{starts}", `(?:(?:re)?start(?:ed|ing)|initiali[sz]\w+|init|created|make|boot\w*)`,
	"{stores}", `\b(?:appl(?:y|ie[ds]|ying)|committed)\b`,
	"{rest}", `(?<value>[\w.&]*\{.*\}|\(.*\)|\[.*\]|"[^"]*"|[^,;|]+?)(?:$|[,;|]| \w+ ?[:=]| (?:at|in|to|term)\b)`,
	"{grant}", "HandleRequestVoteRequest granted=",
	"{reply}", "HandleRequestVoteResponse granted=",
	"{request}", "HandleAppendEntriesRequest",
).Replace(valuePatterns + libraryPatterns + certainPatterns + guessPatterns)

// valuePatterns find the node of a line and its values.
const valuePatterns = `
\b(?<node>S\d+)\b
{start}(?:\W?{role}\W{1,3}|[pn])(?<node>\d{1,3})\b
{start}[^\w\[]*(?<node>\d) [A-Za-z]
(?:\b{word}[ :=(\[]{0,3}|(?:^|\W)\[)(?<node>\d+)(?:$|[^\w/])
\[T:?(?<currentTerm>\d+)[ ,]+(?<role>[FCL])[a-z]*\]
(?i){start}(?:\W?{role}\W?)?{subject}{ownTerm}
{start}[pn]\d+\([FCL],(?<currentTerm>\d+)\)
(?i)\b(?:cur(?:rent)?[_ ]?term|rf\.term)\W{1,3}(?<currentTerm>\d+)
(?i)^(?:[^{]|\{[^{}]*\})*?\b(?:(?:last|prev|log|old|from)[ _]?term|(?:term(?: is)?[ :=\[(]*|(?-i:T):?)(?<anyTerm>\d+))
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

// guessPatterns read other prose as statements. "states term" marks a line as understood, although it claims nothing
// else. Only a log that consists of the three bare sentences, and so states no term, is read as steps.
const guessPatterns = `
# mcheck_guesses
^(?:--- (?:PASS|FAIL)|\W*\.\.\. Passed|PASS$|FAIL$|ok \S+ [\d.]+s|Test\b.*\.\.\.$)  => anew

(?i){begin}(?:raft )?{self} start(?:s|ed|ing) (?:an |the )?election{end}  => Timeout
(?i){begin}(?:raft )?{self} (?:{grants}|vot(?:e|ing) for) {other}{end}    => {grant}true
(?i){begin}(?:raft )?{self} (?:{leads}|become leader)(?: now)?{end}       => BecomeLeader

(?i)pre[-_ ]?(?:vot|candidate|elect)                                      =>

# A victory is read by its own clause: one that is denied, one of another node, or one of the writer.
(?i)\bis ?_?leader\W+(?:false|no|0)\b|{victory} ?[=:?]+ ?(?:false|no)\b   => states term
(?i)(?:(?:{never}|{unless}) ?(?:\w+ ){0,3}|{aims}){victory}               => states term
(?i){isLeader}\W+(?:[a-z]+ ){0,3}(?:step\w* down|{become}follower)        => states term
(?i)(?<doubt>{unless}).*{victory}                                         => states leader
(?i)\b(?:new|elected|chang\w*) leader(?: to|:| is)? {named}?(?<about>\d{1,3}){pause}  => states leader
(?i)(?:{named}|{reports} ){about}(?:{victory}{stop}|is_?leader\W+true)    => states leader
(?i)(?:[,;:\]!\d]|\b(?:and|so|then)) (?:I )?(?:{become}leader|{wins})(?:{stop}| after)  => states leader
(?i){unless}                                                              =>
(?i)\bis ?_?leader\W+true\b                                               => states leader

# votes
(?i)voted for \S+ (?:previously|before)\b.*\bvotes for {anyPeer}          => states vote
(?i)(?:{refuses}|n't ).*vot|\bvote (?:to|for) [\w ]+[?:=] ?no\b           => states term
(?i)(?:already |\bha(?:s|ve|d) |'ve |\b(?:as|since|because) (?:\w+ )?|[,(] ?)voted for  => states term
(?i){asks} (?:\w+ ){0,2}(?:request ?)?votes? (?:to|for|from|request)  => states term
(?i)\bgot vote|\bvote from |vote granted by |\bvote\w* (?:to|for) .*\b(?:false|denied|rejected|refused)  => states term
(?i)\b(?:vot(?:e|es|ed|ing)|grant\w*(?: \w+){0,2}) (?:to|for|->) {anyPeer}{thenTerm}  => states vote

# elections
(?i)(?:\b(?:not?|cannot|fail\w*)\b|n't ).*(?:leader|elect|candidate)      => states term
(?i)\b(?:that|sees?|saw|knows?|thinks?|learn\w*|finds?|found|\w*other|wait\w*|before)\b.*leader  => states term
(?i)\bleader\W*(?:>|→|\bto\b|is\b|steps? down)                         => states term
(?i)\bS\d+\b.*\bS\d+ (?:is|has|was|bec|w[io]n).*(?:leader|election)  => states term
(?i){become}leader|majority for T:?(?<term>\d+)                           => states leader
(?i){isLeader}{stop}|{wins}                                               => states leader
(?i){become}candidate                                                     => states candidate
(?i)start\w* (?:\w+ )?election ?time                                      => states term
(?i)\b(?:start|begin|kick)\w* (?:off )?(?:an? |the )?(?:new )?election    => states candidate
(?i){start}\W?leader\W?{subject}{ownTerm}                                    => states leading
(?i){start}{subject}{ownTerm}\W+(?:(?:state|role|status)\W+)?(?:leader|L)\b(?:$|[^ :=]|.[^\dS\[(])  => states leading
(?i){start}{subject}\W{1,2}(?:leader|L)(?:,|\W{1,2}T(?:erm\W?)?)(?<currentTerm>\d+)[\])]  => states leading
(?i){start}{subject}\W+s state is \W(?:state )?leader\W+term (?<currentTerm>\d+)  => states leading

# entries
(?i){stores} (?:an? )?snapshot at                                         =>
(?i){stores}.*\b{atIndex}.*\b{command}{rest}                              => states applied
(?i){stores} (?:an? )?(?:entry|log|command) at {atIndex}: {rest}          => states applied
(?i){stores} (?:an? )?(?:entry|entries|log|command) at                    =>
(?i){stores}.*\b{command}(?<value>.+?)[ ,]*(?: at )?\b{atIndex}           => states applied
(?i){stores} (?:entry )?(?<value>.+?) at {atIndex}                        => states applied
(?i){stores} (?:entry|index|log)[ \[](?<index>\d+)(?::|\]:?| ?\] =) {rest}  => states applied

# other steps
(?i)election ?time(?:out|r)|append ?entries|heart ?beat|request ?vote|commit ?(?:index|idx) [a-z]  => states term
(?i)-> *S\d+\b.*sending|<- *S\d+\b.*\bok\b.*\bappend                      => states term
(?i)\d\W* (?:is |was )?{starts}(?: up)?{stop}                             => states start
`
