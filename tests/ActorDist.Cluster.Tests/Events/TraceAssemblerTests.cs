using ActorDist.Cluster.Events;
using ActorDist.Cluster.Tracing;
using Xunit;

namespace ActorDist.Cluster.Tests.Events;

public sealed class TraceAssemblerTests
{
    private static readonly string[] Key = ["k"];

    [Fact]
    public void Every_receive_is_later_than_its_send_whatever_the_network_and_the_wall_clocks_do()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var logs = Enumerable.Range(1, 4).Select(i => Open($"n{i}", new JumpingClock(random))).ToArray();
            var (informed, inFlight) = (new List<NodeEventLog> { logs[0] }, new List<(NodeEventLog From, NodeEventLog To, string Text, ulong Clock)>());
            var happened = new List<(string Node, string Text, bool IsSend)>();
            logs[0].Traces.AddClientStep("t", StepKind.Receive, "request");
            for (var i = 0; i < 60; i++)
            {
                // All messages have one type, so only the carried clock tells them apart. Whatever stays in flight is lost.
                if (inFlight.Count == 0 || random.Next(2) == 0)
                {
                    var (from, to) = (informed[random.Next(informed.Count)], logs[random.Next(logs.Length)]);
                    from.Traces.Sent(to.Node, new TracedMessage("k", "x", $"m {i}"));
                    inFlight.Add((from, to, $"m {i}", from.Clock.Time));
                    happened.Add((from.Node, $"m {i}", true));
                    continue;
                }

                var message = inFlight[random.Next(inFlight.Count)];
                inFlight.Remove(message);
                message.To.CatchUp(message.Clock);
                message.To.Traces.Received(message.From.Node, new TracedMessage("k", "x", message.Text), message.Clock);
                informed.Add(message.To);
                happened.Add((message.To.Node, message.Text, false));
            }

            logs[0].Traces.AddClientStep("t", StepKind.Send, "reply");
            var rows = Assemble(logs).ToDictionary(row => row.Text, StringComparer.Ordinal);

            Assert.All(happened.Where(each => !each.IsSend), each => Assert.True(rows[each.Text].Received > rows[each.Text].Sent, $"seed {seed}: {rows[each.Text]}"));
            Assert.All(inFlight, lost => Assert.Equal(TraceRow.NotReceived, rows[lost.Text].Problem));
            foreach (var times in happened.GroupBy(each => each.Node, each => each.IsSend ? rows[each.Text].Sent : rows[each.Text].Received, StringComparer.Ordinal))
                Assert.Equal(times.Distinct().Order(), times);
        }
    }

    [Fact]
    public void Other_operations_are_left_out_and_silence_is_reported()
    {
        var (n1, n2) = (Open("n1", TimeProvider.System), Open("n2", TimeProvider.System));
        Send("k", "earlier");
        n1.Traces.AddClientStep("t", StepKind.Receive, "request");
        Send("other", "other-key");
        Send("k", "ignored");
        n2.Traces.Sent("n1", new TracedMessage("k", "bystander", "bystander"));
        n1.Traces.Received("n2", new TracedMessage("k", "bystander", "bystander"));
        n1.Traces.Sent("n3", new TracedMessage("k", "gone", "gone"));
        n1.Traces.AddClientStep("t", StepKind.Send, "reply");
        Send("k", "later");

        Assert.Equal([("request", null), ("ignored", "no answer"), ("gone", "arrival unknown"), ("reply", null)], Assemble(n1, n2).Select(row => (row.Text, row.Problem)));

        void Send(string key, string text)
        {
            n1.Traces.Sent("n2", new TracedMessage(key, text, text, ExpectsReply: true));
            n2.Traces.Received("n1", new TracedMessage(key, text, text, ExpectsReply: true));
        }
    }

    private static NodeEventLog Open(string node, TimeProvider time)
    {
        var log = new NodeEventLog(node, 1, EventSettings.Usual with { Kept = 16 }, time);
        log.Traces.Open("t", Key);
        return log;
    }

    private static List<TraceRow> Assemble(params NodeEventLog[] logs) =>
        new TraceAssembler(logs.ToDictionary(log => log.Node, log => log.Traces.Read("t")!, StringComparer.Ordinal)).Operation(Key);

    private sealed class JumpingClock(Random random) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddSeconds(random.Next(1000));
    }
}
