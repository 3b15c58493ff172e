// Package bank keeps accounts and pending payments in an SQL database. It is the example of docs/guides/real-code.md:
// its test drives it from a model.
package bank

import (
	"database/sql"
	"errors"
)

// Bug names a bug that is planted in a bank. The zero value is none.
type Bug string

// The bugs.
const (
	Overdraft    Bug = "overdraft"     // Hold does not look at the balance
	NoRollback   Bug = "no-rollback"   // a failed transaction is committed
	DoubleRefund Bug = "double-refund" // Cancel refunds a payment that is settled
)

// Errors with which a bank rejects a request.
var (
	ErrFunds      = errors.New("insufficient funds")
	ErrNotPending = errors.New("no such payment is pending")
)

// Bank makes payments in two phases: Hold takes the money, and Settle delivers it or Cancel returns it.
type Bank struct {
	db  *sql.DB
	bug Bug
}

// Create creates a bank in an empty database, with the opening balances of the accounts 0, 1 and so on.
func Create(db *sql.DB, bug Bug, balances ...int) (*Bank, error) {
	b := &Bank{db, bug}
	return b, b.transact(func(tx *sql.Tx) error {
		_, err := tx.Exec(`
			CREATE TABLE accounts (account int, balance int);
			CREATE TABLE payments (payment int, payer int, payee int, amount int, settled bool);
			CREATE UNIQUE INDEX payment_once ON payments (payment);`)
		for k := 0; err == nil && k < len(balances); k++ {
			_, err = tx.Exec(`INSERT INTO accounts VALUES ($1, $2)`, k, balances[k])
		}
		return err
	})
}

func (b *Bank) transact(f func(*sql.Tx) error) error {
	tx, err := b.db.Begin()
	if err != nil {
		return err
	}
	if err = f(tx); err != nil && b.bug != NoRollback {
		return errors.Join(err, tx.Rollback())
	}
	return errors.Join(err, tx.Commit())
}

func credit(tx *sql.Tx, account, amount int) error {
	_, err := tx.Exec(`UPDATE accounts SET balance = balance + $1 WHERE account == $2`, amount, account)
	return err
}

// Hold takes an amount from the payer, for a payment whose id is not in use.
func (b *Bank) Hold(id, payer, payee, amount int) error {
	return b.transact(func(tx *sql.Tx) error {
		var balance int
		if err := tx.QueryRow(`SELECT balance FROM accounts WHERE account == $1`, payer).Scan(&balance); err != nil {
			return err
		}
		if balance < amount && b.bug != Overdraft {
			return ErrFunds
		}
		if err := credit(tx, payer, -amount); err != nil {
			return err
		}
		_, err := tx.Exec(`INSERT INTO payments VALUES ($1, $2, $3, $4, false)`, id, payer, payee, amount)
		return err
	})
}

// Settle gives the money of a pending payment to the payee. Its id is never used again.
func (b *Bank) Settle(id int) error {
	return b.finish(id, `SELECT payee, amount FROM payments WHERE payment == $1 && !settled`,
		`UPDATE payments SET settled = true WHERE payment == $1`)
}

// Cancel returns the money of a pending payment to the payer, and frees its id.
func (b *Bank) Cancel(id int) error {
	query := `SELECT payer, amount FROM payments WHERE payment == $1`
	if b.bug != DoubleRefund {
		query += ` && !settled`
	}
	return b.finish(id, query, `DELETE FROM payments WHERE payment == $1`)
}

// finish credits the account that a query finds for a payment, and updates the payment.
func (b *Bank) finish(id int, query, update string) error {
	return b.transact(func(tx *sql.Tx) error {
		var account, amount int
		err := tx.QueryRow(query, id).Scan(&account, &amount)
		if errors.Is(err, sql.ErrNoRows) {
			return ErrNotPending
		} else if err != nil {
			return err
		}
		if _, err := tx.Exec(update, id); err != nil {
			return err
		}
		return credit(tx, account, amount)
	})
}

// Balance returns the money that an account can spend.
func (b *Bank) Balance(account int) (balance int, err error) {
	err = b.db.QueryRow(`SELECT balance FROM accounts WHERE account == $1`, account).Scan(&balance)
	return balance, err
}
