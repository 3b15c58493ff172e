/* The election of vote.go, with three servers and three terms. The bag has a bit for each possible message. */
byte term[3], leader[3], voted[3], votes[3], ask[9], vote[9]; /* messages by receiver and term */

#define BIT(k) (1 << (k))
#define AT(i, t) (3 * (i) + (t))
#define APART(a, b) !(leader[a] && leader[b] && term[a] == term[b])
#define CHECK assert(APART(0, 1) && APART(0, 2) && APART(1, 2))
#define ASK(i, j) ask[AT(j, term[i])] = ask[AT(j, term[i])] | BIT(i)
#define TERM(i, j, t) \
	:: d_step { ask[AT(i, t)] & BIT(j) -> ask[AT(i, t)] = ask[AT(i, t)] ^ BIT(j); \
		if \
		:: term[i] <= t -> \
			term[i] = t + 1; leader[i] = 0; voted[i] = j + 1; votes[i] = 0; vote[AT(j, t)] = vote[AT(j, t)] | BIT(i) \
		:: else \
		fi; CHECK } \
	:: d_step { vote[AT(i, t)] & BIT(j) -> vote[AT(i, t)] = vote[AT(i, t)] ^ BIT(j); \
		if \
		:: term[i] == t + 1 && voted[i] == i + 1 -> votes[i] = votes[i] | BIT(j); leader[i] = 1 \
		:: else \
		fi; CHECK }
#define FROM(i, j) TERM(i, j, 0) TERM(i, j, 1) TERM(i, j, 2)
#define SERVER(i, j, k) \
	:: d_step { term[i] < 3 && !leader[i] -> ASK(i, j); ASK(i, k); term[i]++; voted[i] = i + 1; votes[i] = BIT(i); CHECK } \
	FROM(i, j) FROM(i, k)

active proctype all() {
end:	do
	SERVER(0, 1, 2) SERVER(1, 0, 2) SERVER(2, 0, 1)
	od
}
