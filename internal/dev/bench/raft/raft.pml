/*
 * Raft with two servers and no crashes, as models/raft/Raft.tla and MCRaft.tla have it,
 * for Spin: the same steps between the same states. cc -DTERMS=... says how many terms
 * there are, 1..3, -DLOG=... how long a log may become, 0..2, and -DSENT=... how many
 * different messages may have been sent, which is asserted to suffice.
 *
 * Two servers make two variables of TLA+ simpler: a candidate has its own vote, so that
 * votesGranted is whether it has the other's, and nextIndex and matchIndex are of the
 * other server. The set of messages is a sorted array, which is smaller than a bit for each
 * that is possible, and has fewer options to try.
 */

#define FOLLOWER 0
#define CANDIDATE 1
#define LEADER 2

/* By server, 0 or 1. votedFor is 0 for nobody, else the server + 1. */
byte currentTerm[2], votedFor[2], role[2], commitIndex[2], nextIndex[2], matchIndex[2];
bool voteGranted[2];
/* Entry k, from 1, of server i is entry(i, k); logs are filled up with zeros. */
byte length[2], entries[4];
#define entry(i, k) entries[2 * (i) + (k) - 1]

/* An entry is its term and the leader that made it. */
#define made(term, leader) ((term) << 1 | (leader))
#define termOf(e) ((e) >> 1)
#define entryTerm(i, k) ((k) == 0 -> 0 : termOf(entry(i, k)))
#define lastTerm(i) entryTerm(i, length[i])

/* The set of all messages that were ever sent: the first sent ones, in order, then zeros. */
byte sent;
short messages[SENT];

/* A message: its type, sender and term, and up to four numbers. */
#define VOTE_REQUEST 0
#define VOTE_RESPONSE 1
#define APPEND_REQUEST 2
#define APPEND_RESPONSE 3
#define message(type, from, term) ((type) << 12 | (from) << 11 | (term) << 9)
#define type(m) ((m) >> 12)
#define from(m) ((m) >> 11 & 1)
#define to(m) (1 - from(m))
#define term(m) ((m) >> 9 & 3)

#define voteRequest(i) (message(VOTE_REQUEST, i, currentTerm[i]) | lastTerm(i) << 2 | length[i])
#define requestTerm(m) ((m) >> 2 & 3)
#define requestIndex(m) ((m) & 3)

#define granted(m) ((m) & 1)

/* The entry, or 0, and what stands before it. */
#define appendRequest(i, prev, e) (message(APPEND_REQUEST, i, currentTerm[i]) | (e) << 6 | (prev) << 4 | entryTerm(i, prev) << 2 | commitIndex[i])
#define newEntry(m) ((m) >> 6 & 7)
#define prevIndex(m) ((m) >> 4 & 3)
#define prevTerm(m) ((m) >> 2 & 3)
#define leaderCommit(m) ((m) & 3)

#define success(m) ((m) >> 2 & 1)
#define index(m) ((m) & 3)

/* Which messages a server can take a step on: one of another handler, or UpdateTerm. */
#define newer(m) (term(m) > currentTerm[to(m)])
#define current(m) (term(m) == currentTerm[to(m)])
#define receivable(m) (newer(m) \
	|| type(m) == VOTE_REQUEST \
	|| type(m) == VOTE_RESPONSE && granted(m) && current(m) && role[to(m)] == CANDIDATE && !voteGranted[to(m)] \
	|| type(m) == APPEND_REQUEST && !(current(m) && role[to(m)] == LEADER) \
	|| type(m) == APPEND_RESPONSE && current(m) && role[to(m)] == LEADER && index(m) > matchIndex[to(m)] \
		&& (success(m) || nextIndex[to(m)] == index(m) + 1))

/* Scratch, which is no part of the state. */
hidden short m, new;
hidden byte r, k, last, ok;

inline send(what) {
	new = what;
	k = 0;
	do
	:: k < sent && messages[k] < new -> k++
	:: else -> break
	od;
	if
	:: k < sent && messages[k] == new
	:: else ->
		assert(sent < SENT);
		last = sent;
		do
		:: last > k -> messages[last] = messages[last - 1]; last--
		:: else -> break
		od;
		messages[k] = new;
		sent++
	fi
}

inline updateTerm() {
	currentTerm[r] = term(m);
	role[r] = FOLLOWER;
	votedFor[r] = 0;
	voteGranted[r] = false;
	nextIndex[r] = 0;
	matchIndex[r] = 0
}

inline handleVoteRequest() {
	ok = current(m) && (votedFor[r] == 0 || votedFor[r] == from(m) + 1) &&
		(requestTerm(m) > lastTerm(r) || requestTerm(m) == lastTerm(r) && requestIndex(m) >= length[r]);
	if
	:: ok -> votedFor[r] = from(m) + 1
	:: else
	fi;
	send(message(VOTE_RESPONSE, r, currentTerm[r]) | ok)
}

/* The receiver's rules of Figure 2. */
inline handleAppendRequest() {
	if
	:: !current(m) -> send(message(APPEND_RESPONSE, r, currentTerm[r]))
	:: else ->
		role[r] = FOLLOWER;
		voteGranted[r] = false;
		ok = prevIndex(m) == 0 || prevIndex(m) <= length[r] && entryTerm(r, prevIndex(m)) == prevTerm(m);
		last = prevIndex(m);
		if
		:: ok && newEntry(m) ->
			last++;
			if
			:: last <= length[r] && termOf(entry(r, last)) == termOf(newEntry(m))
			:: else ->
				if
				:: last == 1 -> entry(r, 2) = 0
				:: else
				fi;
				entry(r, last) = newEntry(m);
				length[r] = last
			fi
		:: else
		fi;
		if
		:: ok && leaderCommit(m) > commitIndex[r] && last > commitIndex[r] ->
			commitIndex[r] = (leaderCommit(m) < last -> leaderCommit(m) : last)
		:: else
		fi;
		send(message(APPEND_RESPONSE, r, currentTerm[r]) | ok << 2 | last)
	fi
}

inline handleAppendResponse() {
	if
	:: success(m) ->
		matchIndex[r] = index(m);
		if
		:: nextIndex[r] <= index(m) -> nextIndex[r] = index(m) + 1
		:: else
		fi
	:: else -> nextIndex[r] = index(m)
	fi
}

inline receive() {
	r = to(m);
	if
	:: newer(m) -> updateTerm()
	:: else ->
		if
		:: type(m) == VOTE_REQUEST -> handleVoteRequest()
		:: type(m) == VOTE_RESPONSE -> voteGranted[r] = true
		:: type(m) == APPEND_REQUEST -> handleAppendRequest()
		:: type(m) == APPEND_RESPONSE -> handleAppendResponse()
		fi
	fi
}

#define same(k) (entry(0, k) == entry(1, k))
#define sameTerm(k) (termOf(entry(0, k)) == termOf(entry(1, k)))
#define complete(i, j) (role[i] != LEADER || currentTerm[i] <= currentTerm[j] || agreeUpTo(commitIndex[j]))
#define agreeUpTo(k) (((k) < 1 || same(1)) && ((k) < 2 || same(2)))

#define ElectionSafety (role[0] != LEADER || role[1] != LEADER || currentTerm[0] != currentTerm[1])
#define LogMatching ((!sameTerm(1) || same(1)) && (!sameTerm(2) || entry(0, 2) == 0 || same(1) && same(2)))
#define LeaderCompleteness (complete(0, 1) && complete(1, 0))
#define StateMachineSafety ((commitIndex[0] < commitIndex[1] -> agreeUpTo(commitIndex[0]) : agreeUpTo(commitIndex[1])))
#define CommitIndexInLog (commitIndex[0] <= length[0] && commitIndex[1] <= length[1])

#define SERVER(i) \
	:: d_step { role[i] != LEADER && currentTerm[i] < TERMS -> \
		currentTerm[i]++; role[i] = CANDIDATE; votedFor[i] = i + 1; voteGranted[i] = false } \
	:: d_step { role[i] == CANDIDATE -> send(voteRequest(i)) } \
	:: d_step { role[i] == CANDIDATE && voteGranted[i] -> \
		role[i] = LEADER; voteGranted[i] = false; nextIndex[i] = length[i] + 1; matchIndex[i] = 0 } \
	:: d_step { role[i] == LEADER && length[i] < LOG -> length[i]++; entry(i, length[i]) = made(currentTerm[i], i) } \
	:: d_step { role[i] == LEADER && nextIndex[i] - 1 <= length[i] -> send(appendRequest(i, nextIndex[i] - 1, 0)) } \
	:: d_step { role[i] == LEADER && nextIndex[i] <= length[i] -> send(appendRequest(i, nextIndex[i] - 1, entry(i, nextIndex[i]))) } \
	:: d_step { role[i] == LEADER && matchIndex[i] > commitIndex[i] && entryTerm(i, matchIndex[i]) == currentTerm[i] -> \
		commitIndex[i] = matchIndex[i] }

#define RECEIVE(n) :: d_step { n < sent && receivable(messages[n]) -> m = messages[n]; receive() }
#define RECEIVE4(n) RECEIVE(n) RECEIVE(n + 1) RECEIVE(n + 2) RECEIVE(n + 3)
#define RECEIVE12(n) RECEIVE4(n) RECEIVE4(n + 4) RECEIVE4(n + 8)

/* The properties are asked for once a state, as a step that must never be possible. Only a
 * follower changes entries that it has, which is the property LeaderAppendOnly. */
active proctype Raft() {
end:	do
	:: !(ElectionSafety && LogMatching && LeaderCompleteness && StateMachineSafety && CommitIndexInLog) -> assert(false)
	SERVER(0)
	SERVER(1)
	RECEIVE12(0)
#if SENT > 12
	RECEIVE12(12)
#endif
#if SENT > 24
	RECEIVE12(24)
#endif
#if SENT > 36
	RECEIVE12(36)
#endif
	od
}
