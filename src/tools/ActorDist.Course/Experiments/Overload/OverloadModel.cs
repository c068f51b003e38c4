namespace ActorDist.Course.Experiments.Overload;

/// <summary>A model of queueing servers and retrying clients. One tick is 10 ms.</summary>
/// <param name="QueueLimit">The queue length at which a server rejects requests, or null for no back-pressure.</param>
internal sealed record OverloadModel(int? QueueLimit)
{
    /// <summary>Ticks in a second; a server serves one request a tick.</summary>
    public const int TicksPerSecond = 100;

    /// <summary>Servers at the start.</summary>
    public const int Servers = 5;

    /// <summary>Requests per second: 86 % of five servers' capacity, and more than four can serve.</summary>
    public const int LoadPerSecond = 430;

    /// <summary>The queue length above which a server runs out of memory and dies.</summary>
    public const int Memory = 2000;

    /// <summary>Ticks until a client retries an unanswered or rejected request.</summary>
    public const int Patience = TicksPerSecond;

    /// <summary>The maximum attempts per client.</summary>
    public const int Attempts = 3;

    /// <summary>Seconds until one server is killed.</summary>
    public const int KillAfter = 30;

    /// <summary>Seconds of the whole run.</summary>
    public const int Duration = 180;

    /// <summary>The final period over which goodput is measured, in seconds.</summary>
    public const int Measured = 30;
}
