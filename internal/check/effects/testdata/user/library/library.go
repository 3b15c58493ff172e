// Package library stands for another module.
package library

import (
	"log"
	"time"
)

// Cache forgets its entry after a while.
type Cache struct{ Expires int64 }

func (c *Cache) Put() { c.Expires = time.Now().Unix() + 30 }

// Info logs a line with the time.
func Info(text string) { log.Println(time.Now(), text) }
