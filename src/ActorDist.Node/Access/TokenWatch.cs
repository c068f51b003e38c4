using ActorDist.Node.Configuration;

namespace ActorDist.Node.Access;

/// <summary>Reloads the token file even while no client calls, so that revocation never waits for a request, and logs changes.</summary>
internal sealed partial class TokenWatch(NodeSettings settings, ILogger<TokenWatch> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var tokens = settings.HttpTokens;
        if (!tokens.HasFile)
            return;
        using var timer = new PeriodicTimer(AccessTokens.CheckInterval);
        await using var stop = stoppingToken.Register(timer.Dispose);
        var known = tokens.InFile;
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            // Reading this property reloads pbm's separate copy of the same file.
            _ = settings.Pbm.Accepted.InFile;
            var current = tokens.InFile;
            if (current.SequenceEqual(known, StringComparer.Ordinal))
                continue;
            known = current;
            if (current.Length > 0)
                Reloaded(current.Length);
            else
                AllRevoked(tokens.Fault ?? "it has no token");
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Reloaded the token file. Valid tokens: {Count}")]
    private partial void Reloaded(int count);

    [LoggerMessage(Level = LogLevel.Warning, Message = "All tokens of the token file are revoked: {Reason}")]
    private partial void AllRevoked(string reason);
}
