package bank

import "github.com/mcheck/mcheck/spec"

// State is the model's state: two accounts, and the payments with the ids 0 and 1.
type State struct {
	Balance  [2]int
	Payments [2]Payment
}

// Payment goes from one account to the other. Its amount is 0 if its id is not in use.
type Payment struct {
	Payer, Amount int
	Settled       bool
}

func hold(s *State, id, payer, amount int) bool {
	if s.Payments[id].Amount > 0 || s.Balance[payer] < amount {
		return false // not enabled
	}
	s.Balance[payer] -= amount
	s.Payments[id] = Payment{Payer: payer, Amount: amount}
	return true
}

func settle(s *State, id int) bool {
	p := &s.Payments[id]
	if p.Amount == 0 || p.Settled {
		return false
	}
	s.Balance[1-p.Payer] += p.Amount
	p.Settled = true
	return true
}

func cancel(s *State, id int) bool {
	p := &s.Payments[id]
	if p.Amount == 0 || p.Settled {
		return false
	}
	s.Balance[p.Payer] += p.Amount
	*p = Payment{}
	return true
}

var ids, accounts, amounts = spec.Range(0, 1), spec.Range(0, 1), spec.Range(1, 2)

var model = spec.Model[State]{
	Name: "bank",
	Init: spec.Only(State{Balance: [2]int{2, 1}}),
	Actions: []spec.Action[State]{
		spec.ForAll3("Hold", spec.Product(ids, accounts), amounts, hold),
		spec.ForAll("Settle", ids, settle),
		spec.ForAll("Cancel", ids, cancel),
	},
	Sentences: spec.Sentences{
		"Hold":   "payment {0} takes {2} from account {1}",
		"Settle": "payment {0} is delivered",
		"Cancel": "payment {0} is returned",
	},
}
