package value

import "math"

func overflow(a Value, op string, b Value) {
	failLimit("%v %s %v overflows a 64-bit integer", a, op, b)
}

// Add returns a + b.
func Add(a, b Value) Value {
	x, y := a.Int(), b.Int()
	z := x + y
	if (x^z)&(y^z) < 0 {
		overflow(a, "+", b)
	}
	return Int(z)
}

// Sub returns a - b.
func Sub(a, b Value) Value {
	x, y := a.Int(), b.Int()
	z := x - y
	if (x^y)&(x^z) < 0 {
		overflow(a, "-", b)
	}
	return Int(z)
}

// Neg returns -a.
func Neg(a Value) Value { return Sub(Int(0), a) }

// Mul returns a * b.
func Mul(a, b Value) Value {
	z, ok := times(a.Int(), b.Int())
	if !ok {
		overflow(a, "*", b)
	}
	return Int(z)
}

func times(x, y int64) (int64, bool) {
	z := x * y
	if x == int64(int32(x)) && y == int64(int32(y)) || x == 0 {
		return z, true
	}
	return z, z/x == y && (x != -1 || y != math.MinInt64)
}

// Div returns a \div b, which rounds down.
func Div(a, b Value) Value {
	x, y := a.Int(), b.Int()
	if y == 0 {
		Fail(`division by zero in %v \div 0`, a)
	}
	if y == -1 {
		return Neg(a)
	}
	q := x / y
	if x%y != 0 && x^y < 0 {
		q--
	}
	return Int(q)
}

// Mod returns a % b, which is never negative.
func Mod(a, b Value) Value {
	x, y := a.Int(), b.Int()
	if y <= 0 {
		Fail("the divisor in %v %% %v must be positive", a, b)
	}
	r := x % y
	if r < 0 {
		r += y
	}
	return Int(r)
}

// Pow returns a ^ b.
func Pow(a, b Value) Value {
	x, y := a.Int(), b.Int()
	if y < 0 {
		Fail("the exponent in %v ^ %v must not be negative", a, b)
	}
	if x == 0 && y == 0 {
		Fail("0 ^ 0 is undefined")
	}
	z := int64(1)
	for ok := true; y > 0; {
		if y&1 == 1 {
			z, ok = times(z, x)
		}
		if y >>= 1; ok && y > 0 {
			x, ok = times(x, x)
		}
		if !ok {
			overflow(a, "^", b)
		}
	}
	return Int(z)
}
