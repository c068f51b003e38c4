using System.Collections.Concurrent;
using System.Text;
using ActorDist.Cluster.Registers;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: a read moves the last value appended through this node to the front.</summary>
internal sealed class OwnAppendsFirst(IRegisters own) : ForwardingRegisters(own)
{
    private readonly ConcurrentDictionary<string, string> _appended = new(StringComparer.Ordinal);

    public override async Task<RegisterResult> GetAsync(string name, ReadMode mode = ReadMode.Linearizable)
    {
        var result = await base.GetAsync(name, mode);
        if (!result.IsOk || !_appended.TryGetValue(name, out var own))
            return result;
        var shown = Encoding.UTF8.GetString(result.Value.Span);
        var at = shown.IndexOf(own, StringComparison.Ordinal);
        return at < 0 ? result : result with { Value = Encoding.UTF8.GetBytes(own + shown.Remove(at, own.Length)) };
    }

    public override Task<RegisterResult> AppendAsync(string name, ReadOnlyMemory<byte> value, string? idempotencyKey = null)
    {
        _appended[name] = Encoding.UTF8.GetString(value.Span);
        return base.AppendAsync(name, value, idempotencyKey);
    }
}
