using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Upgrades;

/// <summary>A lock that one session holds during the whole upgrade.</summary>
internal sealed class HeldLock(string session, long token)
{
    private const string Key = "lock/upgrade";
    private const int WaitMs = 10_000;
    private const int ShortWaitMs = 200;
    private static readonly TimeSpan Lease = TimeSpan.FromHours(1);

    /// <exception cref="ClusterException">The lock was not granted.</exception>
    public static async Task<HeldLock> AcquireAsync(NodeProcess node, CancellationToken cancellation)
    {
        var recipes = node.Client;
        var session = await recipes.OpenSessionAsync(Lease, cancellation);
        var grant = await recipes.RecipeAsync(Key, "acquire", new { Session = session, WaitMs }, cancellation);
        return grant.IsOk ? new HeldLock(session, grant.Token) : throw new ClusterException($"Acquiring {Key} failed: {grant}");
    }

    /// <summary>Passes the lock to another session. Returns the broken rule, or null.</summary>
    public async Task<string?> HandOverAsync(NodeProcess node, CancellationToken cancellation)
    {
        var recipes = node.Client;
        var rival = await recipes.OpenSessionAsync(Lease, cancellation);
        var early = await recipes.RecipeAsync(Key, "acquire", new { Session = rival, WaitMs = ShortWaitMs }, cancellation);
        if (early.IsOk)
            return $"{Key} was granted while another session held it";

        var release = await recipes.RecipeAsync(Key, "release", new { Session = session, Token = token }, cancellation);
        if (!release.IsOk)
            return $"the holder of {Key} could not release its grant {token}: {release}";

        var next = await recipes.RecipeAsync(Key, "acquire", new { Session = rival, WaitMs }, cancellation);
        return next.IsOk && next.Token > token ? null : $"the grant of {Key} after token {token} was {next}";
    }
}
