/* The lock server of lease.go, with four clients and four leases. The bag has a bit for each possible message. */
byte owner, epoch, fence, crashes, waiting, holding, token[4], request[4], grant[4], release[4];

#define BIT(k) (1 << (k))
#define DIFFER(a, b) (!token[a] || token[a] != token[b])
#define CHECK assert(DIFFER(0, 1) && DIFFER(0, 2) && DIFFER(0, 3) && DIFFER(1, 2) && DIFFER(1, 3) && DIFFER(2, 3))
#define LEASE(c, e) \
	:: d_step { grant[c] & BIT(e) -> grant[c] = grant[c] ^ BIT(e); \
		if \
		:: waiting & BIT(c) -> waiting = waiting ^ BIT(c); holding = holding | BIT(c); token[c] = e + 1 \
		:: else \
		fi; CHECK } \
	:: d_step { release[c] & BIT(e) -> release[c] = release[c] ^ BIT(e); owner = (epoch == e + 1 -> 0 : owner); CHECK }
#define CLIENT(c) \
	:: d_step { !((waiting | holding) & BIT(c)) -> waiting = waiting | BIT(c); request[c]++; CHECK } \
	:: d_step { request[c] && !owner && epoch < 4 -> \
		request[c]--; owner = c + 1; grant[c] = grant[c] | BIT(epoch); epoch++; CHECK } \
	:: d_step { token[c] > fence -> fence = token[c]; CHECK } \
	:: d_step { holding & BIT(c) -> \
		holding = holding ^ BIT(c); release[c] = release[c] | BIT(token[c] - 1); token[c] = 0; CHECK } \
	:: d_step { !crashes && ((waiting | holding) & BIT(c)) -> \
		crashes = 1; waiting = waiting & ~BIT(c); holding = holding & ~BIT(c); token[c] = 0; CHECK } \
	LEASE(c, 0) LEASE(c, 1) LEASE(c, 2) LEASE(c, 3)

active proctype all() {
end:	do
	CLIENT(0) CLIENT(1) CLIENT(2) CLIENT(3)
	:: d_step { owner -> owner = 0; CHECK }
	od
}
