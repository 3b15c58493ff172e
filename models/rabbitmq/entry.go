package rabbitmq

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "acknowledgements of consumers and confirms of publishers (RabbitMQ, Consumer Acknowledgements and Publisher Confirms)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "rabbitmq",
	Symbol: "github.com/mcheck/mcheck/models/rabbitmq.Protocol",
	Doc:    doc,
	Topic:  "messaging",
	Nodes:  catalog.NodeCount{Param: "consumers"},
	Params: []catalog.Param{
		{Name: "messages", Doc: "messages", Min: 1, Max: MaxMessages, Default: 2},
		{Name: "consumers", Doc: "consumers, each with a channel", Min: 1, Max: MaxConsumers, Default: 1},
		{Name: "prefetch", Doc: "how many messages a consumer may have that it has not acknowledged", Min: 1, Max: MaxMessages, Default: MaxMessages},
		{Name: "crashes", Doc: "how often a consumer can crash", Min: 0, Max: MaxCrashes, Default: 1},
		{Name: "restarts", Doc: "how often the broker can restart", Min: 0, Max: MaxRestarts, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: AutoAck, Doc: "automatic acknowledgement: the broker forgets a message when it delivers it, and the consumer crashes",
			Rule: "the broker keeps a message until it is acknowledged", Violates: "NotLost",
			Exposed: constants(1, 1, 1, 0),
		},
		{
			Name: AckMultiple, Doc: "a consumer acknowledges a message, and with multiple all that it received before",
			Rule: "a consumer acknowledges what it has processed", Violates: "NotLost",
			Exposed: constants(2, 1, 1, 0),
		},
		{
			Name: Transient, Doc: "messages are not persistent, and the broker confirms them all the same",
			Rule: "the broker writes persistent messages to its disk", Violates: "NotLost",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: EarlyConfirm, Doc: "the broker confirms a persistent message when it has it in memory",
			Rule: "the broker confirms a message when it is saved", Violates: "NotLost",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: NoConfirms, Doc: "the publisher does not wait for the broker's confirmation",
			Rule: "the publisher sends again what was not confirmed", Violates: "NotLost",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: Unroutable, Doc: "the publisher does not set mandatory, and the broker confirms a message that no queue has got",
			Rule: "the publisher sends again what no queue has got", Violates: "NotLost",
			Exposed: constants(1, 1, 0, 0),
		},
		{
			Name: Requeue, Doc: "a message that cannot be processed goes back to the queue, again and again",
			Rule: "what cannot be processed is put aside", Violates: "AllSettled",
			Exposed: constants(1, 1, 0, 0),
		},
		{
			Name: NoPrefetch, Doc: "a consumer does not limit how many messages it may have, and processes a later one first",
			Rule: "a consumer has no more messages that it has not acknowledged than it has asked for", Violates: "InOrder",
			Exposed: map[string]int{"messages": 2, "consumers": 1, "prefetch": 1, "crashes": 0, "restarts": 0},
		},
	},
	TLA: &catalog.TLAModule{
		Module: "RabbitMQ", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"messages":  catalog.AsSet("Message", "m"),
			"consumers": catalog.AsSet("Consumer", "c"),
			"prefetch":  catalog.AsValue("Prefetch"),
			"crashes":   catalog.AsValue("Crashes"),
			"restarts":  catalog.AsValue("Restarts"),
		},
		Live: &catalog.LiveModule{Module: "RabbitMQLive", Temporal: []string{"AllSettled"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Messages: spec.NewDomain[Message](c.Int("messages")), Consumers: spec.NewDomain[Consumer](c.Int("consumers")),
			Prefetch: c.Int("prefetch"), Crashes: c.Int("crashes"), Restarts: c.Int("restarts"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(messages, consumers, crashes, restarts int) map[string]int {
	return map[string]int{"messages": messages, "consumers": consumers, "crashes": crashes, "restarts": restarts}
}
