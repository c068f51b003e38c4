using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary><c>echo</c>: a node returns each payload unchanged.</summary>
internal sealed class Echo(SeededRandom random) : Workload
{
    private const int Texts = 128;

    /// <inheritdoc/>
    public override string Claim => "Every node echoes each request.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["echo"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["echo"];

    /// <inheritdoc/>
    public override bool RequiresEveryReply => true;

    /// <inheritdoc/>
    public override Call Next(int client, int process)
    {
        var text = $"Please echo {random.Below(Texts)}";
        return Call.Ask("echo", text, new JsonObject { ["type"] = "echo", ["echo"] = text }, "echo", echo =>
        {
            // Reject objects here, because the checker would mistake one for a full reply body in Maelstrom's history format.
            if (echo is JsonObject)
                throw ReplyValues.Expected("a string", echo);
        });
    }
}
