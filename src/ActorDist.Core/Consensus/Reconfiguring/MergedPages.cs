using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Reconfiguring;

/// <summary>
/// Merges pages from several replicas into the highest accepted state of each register, over the key range that all pages cover.
/// </summary>
internal sealed class MergedPages
{
    private readonly Dictionary<RegisterKey, (PagedRegister Register, uint Holders)> _highest = [];

    /// <param name="pages">Pages that start at the same key, by the sender's position in the configuration.</param>
    public MergedPages(IReadOnlyDictionary<int, Page> pages)
    {
        Through = pages.Values.Min(page => page.Through);
        foreach (var (member, page) in pages)
        {
            foreach (var register in page.Registers.TakeWhile(register => !(register.Key > Through)))
            {
                if (!_highest.TryGetValue(register.Key, out var other) || register.Accepted > other.Register.Accepted)
                    _highest[register.Key] = (register, 1u << member);
                else if (register.Accepted == other.Register.Accepted)
                    _highest[register.Key] = (register, other.Holders | 1u << member);
            }
        }
    }

    /// <summary>The key after which the next pages start, or null after the last ones.</summary>
    public RegisterKey? Through { get; }

    /// <summary>Each state with the replicas that reported it, as bits by position.</summary>
    public IReadOnlyCollection<(PagedRegister Register, uint Holders)> Highest => _highest.Values;
}
