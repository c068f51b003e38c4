using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary><c>unique-ids</c>: generated IDs are unique across all nodes.</summary>
internal sealed class UniqueIds : Workload
{
    /// <inheritdoc/>
    public override string Claim => "Generated IDs are unique across all nodes.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["unique-ids"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => ["generate"];

    /// <inheritdoc/>
    public override Call Next(int client, int process) => Call.Ask("generate", null, new JsonObject { ["type"] = "generate" }, "id");
}
