using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary><c>g-counter</c> and <c>pn-counter</c>: every node eventually returns the sum of all additions.</summary>
internal sealed class Counter(SeededRandom random, bool onlyGrows) : Workload
{
    private const int Most = 4;

    /// <summary>
    /// Several final reads are needed, because one could be correct by chance. Each is the last read of its process, so all are checked.
    /// </summary>
    private const int FinalReads = 3;

    /// <inheritdoc/>
    public override string Claim => "Every node eventually returns the sum of all additions.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["eventual-counter"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["add", "read"];

    /// <inheritdoc/>
    public override bool IsEventuallyConsistent => true;

    /// <inheritdoc/>
    public override Call Next(int client, int process)
    {
        long amount;
        do
        {
            if (random.Below(2) == 0)
                return Read();
            amount = random.Between(-Most - 1, Most);
        }
        while (onlyGrows && amount < 0); // Maelstrom discards these, which leaves two reads for each add.

        return Call.Do("add", amount, new JsonObject { ["type"] = "add", ["delta"] = amount });
    }

    /// <inheritdoc/>
    public override IEnumerable<Call> FinalCalls(int client, int retries) => Enumerable.Repeat(Read() with { EndsProcess = true }, FinalReads);

    private static Call Read() =>
        Call.Ask("read", null, new JsonObject { ["type"] = "read" }, "value", value => ReplyValues.Integer(value)) with { OnlyReads = true };
}
