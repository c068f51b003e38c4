namespace ActorDist.Management.Pbm;

/// <summary>The access rules and limits of a pbm listener.</summary>
internal sealed class ListenerSettings
{
    public static ListenerSettings Default { get; } = new() { AcceptsToken = _ => false };

    public required Func<string?, bool> AcceptsToken { get; init; }

    /// <summary>Calls back if a token stops being valid, until the result is disposed.</summary>
    public Func<string?, Action, IAsyncDisposable?> OnRevoked { get; init; } = (_, _) => null;

    /// <summary>Whether clients on other machines must use TLS.</summary>
    public bool RequiresTls { get; init; }

    /// <summary>Maps a palette, command and argument to the kind of names that complete the argument, or to null.</summary>
    public Func<string, string, string, string?> NameKindOf { get; init; } = (_, _, _) => null;

    public int MaxClients { get; init; } = 64;

    /// <summary>Fits the largest write, 1 MiB, even if JSON needs six bytes for each of its bytes.</summary>
    public int MaxLineBytes { get; init; } = 8 * 1024 * 1024;

    /// <summary>The limit of the first line, which arrives before the client has shown its token.</summary>
    public int MaxHelloBytes => Math.Min(MaxLineBytes, 64 * 1024);

    public int MaxAnswerBytes { get; init; } = 8 * 1024 * 1024;

    public int MaxQueuedBytes { get; init; } = 16 * 1024 * 1024;

    public TimeSpan HelloTimeout { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan SilenceTimeout { get; init; } = TimeSpan.FromSeconds(90);

    public TimeSpan WriteTimeout { get; init; } = TimeSpan.FromSeconds(10);
}
