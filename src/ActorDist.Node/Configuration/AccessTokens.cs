using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ActorDist.Cluster.Tls;
using ActorDist.Core;

namespace ActorDist.Node.Configuration;

/// <summary>
/// The tokens that a node accepts: a fixed one from the settings, and those in a token file. The file is reloaded at run time, so tokens
/// can be rotated without downtime.
/// </summary>
internal sealed class AccessTokens
{
    internal static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private readonly string _fixed;
    private readonly WatchedFiles<string[]>? _file;

    private AccessTokens(string token, WatchedFiles<string[]>? file) => (_fixed, _file) = (token, file);

    /// <summary>Whether no token is needed, which the settings allow on loopback only.</summary>
    public bool IsEmpty => _fixed.Length == 0 && _file is null;

    /// <summary>The token that this node sends to peers: the first in the file, or else the fixed one.</summary>
    public string Own => InFile is [var first, ..] ? first : _fixed;

    internal bool HasFile => _file is not null;

    /// <summary>Why the last reload failed, or null.</summary>
    internal string? Fault => _file?.Fault;

    /// <summary>
    /// The file's valid tokens. One failed reload is tolerated, because a write may be in progress. A second failure revokes them all.
    /// </summary>
    internal string[] InFile => _file?.Value is { } tokens && _file.Failures < 2 ? tokens : [];

    /// <summary>Accepts one fixed token. An empty token disables authentication.</summary>
    public static AccessTokens Of(string token) => new(token, file: null);

    /// <summary>Combines a fixed token with a token file.</summary>
    /// <param name="token">The fixed token, or empty.</param>
    /// <param name="path">A file with one token per line, or empty for no file.</param>
    /// <param name="time">The clock for the reload interval.</param>
    /// <exception cref="SettingException">The file has no token or cannot be read.</exception>
    public static AccessTokens Open(string token, string path, TimeProvider time)
    {
        if (path.Length == 0)
        {
            return Of(token);
        }

        try
        {
            var file = new WatchedFiles<string[]>([path], content => Lines(content[0]), Explain, time);
            return file.Value.Length > 0 ? new AccessTokens(token, file) : throw NoToken();
        }
        catch (Exception e) when (Explain(e) is { } sentence)
        {
            throw new SettingException(sentence);
        }

        string? Explain(Exception e) =>
            e is IOException or UnauthorizedAccessException or FormatException ? $"actordist.token-file {path} cannot be used: {e.Message}" : null;
    }

    /// <summary>Whether a client's token is valid. Always true if no token is configured.</summary>
    public bool Accept(string? shown)
    {
        if (IsEmpty)
        {
            return true;
        }

        if (string.IsNullOrEmpty(shown))
        {
            return false;
        }

        var accepted = Matches(_fixed, shown);
        foreach (var token in InFile)
        {
            accepted |= Matches(token, shown);
        }

        return accepted;
    }

    /// <summary>Calls back if a token stops being valid, until the result is disposed. Returns null if tokens cannot change.</summary>
    internal IAsyncDisposable? OnRevoked(string? token, Action revoked)
    {
        return HasFile ? TimeProvider.System.CreateTimer(Check, state: null, CheckInterval, CheckInterval) : null;

        void Check(object? state)
        {
            if (!Accept(token))
                revoked();
        }
    }

    private static string[] Lines(byte[] content) => content.Length == 0
        ? throw NoToken()
        : [.. PlainText.Decode(content).Split(['\n', '\r'], StringSplitOptions.TrimEntries).Where(line => line is [not '#', ..])];

    private static FormatException NoToken() => new("it has no token. Write one per line.");

    /// <summary>Compares tokens in constant time, which reveals only whether their lengths match.</summary>
    private static bool Matches(string token, string shown) =>
        CryptographicOperations.FixedTimeEquals(MemoryMarshal.AsBytes(token.AsSpan()), MemoryMarshal.AsBytes(shown.AsSpan()));
}
