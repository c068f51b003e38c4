using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Linearizable keys: a read returns the latest acknowledged write.</summary>
public sealed class Registers
{
    private readonly NodeRequests _nodes;

    internal Registers(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Reads a register. Returns null if it does not exist.</summary>
    /// <exception cref="NotDoneException">No majority of the replicas answers.</exception>
    public async Task<RegisterValue?> GetAsync(string name, CancellationToken cancellation = default)
    {
        if (name is "")
            return null;

        var reply = await _nodes.SendAsync(Call.Get(Route(name)), cancellation);
        reply.Expect(404);
        return reply.Status == 404 ? null : new RegisterValue(reply.Body, VersionOf(reply));
    }

    /// <summary>Writes a value unconditionally.</summary>
    /// <returns>The new version.</returns>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public Task<long> PutAsync(string name, string value, CancellationToken cancellation = default) =>
        PutAsync(name, Encoding.UTF8.GetBytes(value), cancellation);

    /// <inheritdoc cref="PutAsync(string, string, CancellationToken)"/>
    public async Task<long> PutAsync(string name, ReadOnlyMemory<byte> value, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(Call.Put(Route(name), value), cancellation);
        return VersionOf(reply.Expect());
    }

    /// <summary>Writes a value if the register has the expected version.</summary>
    /// <param name="name">The register.</param>
    /// <param name="value">The new value.</param>
    /// <param name="version">The expected version, or 0 to require an absent register.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The new version, or null if the version differed and nothing was written.</returns>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<long?> ReplaceAsync(string name, ReadOnlyMemory<byte> value, long version, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(IfVersion(Call.Put(Route(name), value), version), cancellation);
        reply.Expect(412);
        return reply.Status == 412 ? null : VersionOf(reply);
    }

    /// <summary>Adds to an integer. An absent register counts as 0.</summary>
    /// <returns>The sum.</returns>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<long> IncrementAsync(string name, long delta = 1, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(Increment(name, delta), cancellation);
        return (long)reply.Expect().Json["value"]!;
    }

    /// <summary>Deletes a register.</summary>
    /// <returns>False if the register did not exist.</returns>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<bool> DeleteAsync(string name, CancellationToken cancellation = default)
    {
        var reply = await _nodes.SendAsync(Call.Delete(Route(name)), cancellation);
        return reply.Expect(404).Status != 404;
    }

    /// <summary>
    /// Lists registers in the byte order of their names, fetching pages as needed. The listing reflects every write acknowledged before
    /// it began, but is not a snapshot.
    /// </summary>
    /// <param name="prefix">Only names that start with this.</param>
    /// <param name="after">Only names after this one.</param>
    /// <param name="cancellation">Stops the listing.</param>
    /// <exception cref="NotDoneException">No majority of the replicas answered.</exception>
    public async IAsyncEnumerable<KeyValuePair<string, RegisterValue>> ListAsync(
        string prefix = "", string? after = null, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        do
        {
            var route = $"v1/registers?prefix={Uri.EscapeDataString(prefix)}&after={Uri.EscapeDataString(after ?? "")}";
            var page = await _nodes.SendAsync(Call.Get(route), cancellation);
            page.Expect();
            foreach (var entry in page.Json["registers"]!.AsArray())
                yield return new((string)entry!["key"]!, RegisterValue.Of(entry));
            after = page.Text("next");
        }
        while (after is not null);
    }

    /// <summary>
    /// Yields the register's state, then its latest state after each change, until cancelled. Intermediate states may be skipped.
    /// If a node fails or loses its quorum, the watch continues on another node.
    /// </summary>
    /// <param name="name">The register's name.</param>
    /// <param name="after">The last <see cref="WatchedRegister.Version"/> seen. If null, the watch starts with the current state.</param>
    /// <param name="cancellation">Stops the watch.</param>
    /// <exception cref="NotDoneException">No node reached a majority within <see cref="ClientOptions.Patience"/>.</exception>
    public async IAsyncEnumerable<WatchedRegister> WatchAsync(
        string name, long? after = null, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        while (true)
        {
            var route = $"{Route(name)}/watch?waitMs={_nodes.LongPollMilliseconds}";
            if (after is not null)
                route += $"&after={after}";

            var call = Call.Get(route) with { Lane = Lane.LongPoll };
            var reply = await _nodes.SendAsync(call, cancellation);
            reply.Expect(304);
            if (reply.Status == 304)
                continue;
            var state = new WatchedRegister((bool)reply.Json["exists"]! ? RegisterValue.Of(reply.Json) : null);
            after = state.Version;
            yield return state;
        }
    }

    internal static Call IfVersion(Call write, long version) => version == 0
        ? write.WithHeader("If-None-Match", "*")
        : write.WithHeader("If-Match", string.Create(CultureInfo.InvariantCulture, $"\"{version}\""));

    internal static Call Increment(string name, long delta) => Call.Post($"{Route(name)}/increment", new JsonObject { ["delta"] = delta });

    internal static string Route(string name) => $"v1/registers/{Routes.Segment("register", name)}";

    internal static long VersionOf(Reply reply) =>
        long.Parse(reply.Headers["ETag"].Trim('"'), NumberStyles.None, CultureInfo.InvariantCulture);
}

/// <summary>A register's value and version.</summary>
/// <param name="Bytes">The value.</param>
/// <param name="Version">Rises with every change.</param>
public sealed record RegisterValue(ReadOnlyMemory<byte> Bytes, long Version)
{
    /// <summary>The value as text.</summary>
    public string Text => Encoding.UTF8.GetString(Bytes.Span);

    internal static RegisterValue Of(JsonNode json) => new(BytesOf(json), (long)json["version"]!);

    /// <summary>Nodes send a value as text if it is valid UTF-8, and otherwise as base64.</summary>
    internal static ReadOnlyMemory<byte> BytesOf(JsonNode json)
    {
        if (json["base64"] is { } encoded)
            return Convert.FromBase64String((string)encoded!);

        return Encoding.UTF8.GetBytes((string?)json["value"] ?? "");
    }
}
