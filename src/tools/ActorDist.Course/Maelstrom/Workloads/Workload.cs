using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Network;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>
/// Generates client requests and selects their checkers. It is deterministic, with no clock and an injected random source.
/// </summary>
internal abstract class Workload
{
    /// <summary>The guarantee under test.</summary>
    public abstract string Claim { get; }

    /// <summary>The <c>lab judge</c> models to check.</summary>
    public abstract IReadOnlyList<string> Judges { get; }

    /// <summary>The operations that must each succeed at least once.</summary>
    public abstract IReadOnlyList<string> Functions { get; }

    /// <summary>Whether the nodes get time to converge before the final reads.</summary>
    public virtual bool IsEventuallyConsistent => false;

    /// <summary>Whether a running node must answer every request successfully.</summary>
    public virtual bool RequiresEveryReply => false;

    /// <summary>A violation that the final reads found and the history alone does not show, or null.</summary>
    public string? FinalViolation { get; protected set; }

    /// <summary>How long a client waits for an answer.</summary>
    public virtual TimeSpan Patience(Latency latency) => TimeSpan.FromSeconds(5);

    /// <summary>The setup message to send after init, if any.</summary>
    public virtual JsonObject? Introduction() => null;

    /// <summary>A client's next operation.</summary>
    /// <param name="client">The client, from 0.</param>
    /// <param name="process">Its number in the history, which changes after an operation whose outcome is unknown.</param>
    public abstract Call Next(int client, int process);

    /// <summary>A client's operations after healing. The next one is requested only after the previous one has succeeded.</summary>
    /// <param name="client">The client, from 0.</param>
    /// <param name="retries">How many replies in a row may show no progress.</param>
    public virtual IEnumerable<Call> FinalCalls(int client, int retries) => [Next(client, client)];
}
