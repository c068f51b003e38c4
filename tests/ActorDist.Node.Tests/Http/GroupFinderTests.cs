using System.Collections.Concurrent;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Looks up groups by name in a large tenant while another node changes them, on the real state machines.</summary>
public sealed class GroupFinderTests : IAsyncLifetime
{
    private readonly InMemoryGroups _registers = new();
    private readonly ManualTime _time = new();
    private readonly List<string> _made = [];
    private readonly ScalingGroups _here;
    private readonly ScalingGroups _there;

    public GroupFinderTests() => (_here, _there) = (new(_registers, _registers, _time), new(_registers, _registers, _time));

    public async ValueTask InitializeAsync()
    {
        while (_made.Count < 100)
            _made.Add(await CreateAsync($"web{_made.Count}"));
        Assert.Equal(_made[0], await _here.FindAsync("acme/web0"));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_lookup_by_name_reads_only_the_tenant_and_one_group()
    {
        var before = _registers.Came;
        Assert.Equal(_made[7], await _here.FindAsync("acme/web7"));
        Assert.Equal(2, _registers.Came - before);
    }

    [Fact]
    public async Task A_bare_id_reads_only_its_group_and_falls_back_to_a_name_lookup()
    {
        var before = _registers.Came;
        Assert.Equal(_made[7], await _here.FindAsync(_made[7]["acme/".Length..].ToUpperInvariant()));
        Assert.Equal(2, _registers.Came - before);

        var name = $"{Guid.NewGuid()}";
        await RenameAsync(8, name);
        Assert.Equal(_made[8], await _here.FindAsync(name));
    }

    [Fact]
    public async Task A_name_that_moved_to_another_group_resolves_to_it_at_once()
    {
        await RenameAsync(7, "old");
        await RenameAsync(8, "web7");
        Assert.Equal(_made[8], await _here.FindAsync("acme/web7"));
        Assert.Equal(_made[7], await _here.FindAsync("acme/old"));
        Assert.Null(await _here.FindAsync("acme/web8"));
    }

    [Fact]
    public async Task ANewGroupOfTheSameName_MakesItAmbiguousAtOnce()
    {
        await CreateAsync("web7");
        await Assert.ThrowsAsync<AmbiguousNameException>(() => _here.FindAsync("acme/web7"));
    }

    [Fact]
    public async Task AGroupRenamedToTheSameName_MakesItAmbiguousWithinASecond()
    {
        await RenameAsync(8, "web7");
        _time.Advance(TimeSpan.FromSeconds(1));
        await Assert.ThrowsAsync<AmbiguousNameException>(() => _here.FindAsync("acme/web7"));
    }

    [Fact]
    public async Task A_node_with_stale_replicas_still_resolves_the_current_names()
    {
        var behind = new ScalingGroups(new Behind(_registers, knows: _registers), _registers, _time);
        Assert.Equal(_made[7], await behind.FindAsync("acme/web7"));

        await RenameAsync(7, "old");
        Assert.Equal(_made[7], await behind.FindAsync("acme/old"));
        Assert.Null(await behind.FindAsync("acme/web7"));

        var successor = await CreateAsync("web7");
        Assert.Equal(successor, await behind.FindAsync("acme/web7"));
    }

    [Fact]
    public async Task A_survey_includes_groups_that_the_local_replica_lacks()
    {
        var surveyed = await new ScalingGroups(new Behind(_registers, knows: new InMemoryGroups()), _registers, _time).SurveyAsync(_made.Count);

        Assert.Equal(_made.Order(StringComparer.Ordinal), surveyed.Select(group => group.Key), StringComparer.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task A_bare_name_is_found_in_every_tenant_whatever_its_size()
    {
        var sizes = new Dictionary<string, int>(StringComparer.Ordinal)
        {
            ["acme-eu"] = 16,
            ["acme0"] = 17,
            ["default"] = 20,
            ["default0"] = 15,
            ["large"] = 270,
            ["z"] = 2,
        };
        for (var number = 0; number < 300; number++)
            sizes[$"small{number}"] = 1;

        Dictionary<string, string> lastGroups = new(StringComparer.Ordinal);
        foreach (var (tenant, size) in sizes)
        {
            var groups = await CreateManyAsync(tenant, size);
            lastGroups[$"{tenant}-{size - 1}"] = groups[^1];
        }

        foreach (var (name, group) in lastGroups)
            Assert.Equal(group, await _here.FindAsync(name));

        await CreateAsync("z-0");
        var ambiguous = await Assert.ThrowsAsync<AmbiguousNameException>(() => _here.FindAsync("z-0"));
        Assert.Contains((await _here.FindAsync("acme/z-0"))!, ambiguous.Message, StringComparison.Ordinal);
        Assert.Contains((await _here.FindAsync("z/z-0"))!, ambiguous.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("default")]
    [InlineData("other")]
    public async Task The_search_for_a_new_name_lists_no_more_keys_as_a_tenant_grows(string tenant)
    {
        await CreateManyAsync(tenant, 100);
        var amongFew = await CountListedKeysAsync();

        await CreateManyAsync(tenant, GroupLimits.MaxGroups - 100);

        Assert.Equal(amongFew, await CountListedKeysAsync());
    }

    private async Task<int> CountListedKeysAsync()
    {
        var counter = new KeyCounter(_registers);
        Assert.Null(await new ScalingGroups(counter, _registers, _time).FindAsync("new"));
        return counter.Keys;
    }

    private async Task<List<string>> CreateManyAsync(string tenant, int count)
    {
        List<string> groups = [];
        while (groups.Count < count)
        {
            var created = await _there.CreateAsync(tenant, key: null, Configuration($"{tenant}-{groups.Count}"), "{}"u8.ToArray(), []);
            Assert.Equal(OutcomeKind.Done, created.Kind);
            groups.Add(created.Group);
        }

        return groups;
    }

    private static GroupConfiguration Configuration(string name) => new(name, 0, 0, 10, DeletionOrder.OldestFirst, []);

    private async Task<string> CreateAsync(string name) => (await _there.CreateAsync("acme", key: null, Configuration(name), "{}"u8.ToArray(), [])).Group;

    private Task<GroupAnswer> RenameAsync(int group, string name) =>
        _there.DecideAsync(_made[group], key: null, stamp => new GroupCommand.Configure(stamp, Configuration(name)));

    private sealed class KeyCounter(IConsensus registers) : IConsensus
    {
        public int Keys { get; private set; }

        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
            registers.ExecuteAsync(key, body, options);

        public async Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit)
        {
            var page = await registers.ListAsync(kind, after, limit);
            Keys += page.Count;
            return page;
        }
    }

    /// <summary>A lagging replica: its stale reads keep returning their first result.</summary>
    private sealed class Behind(IConsensus registers, IConsensus knows) : IConsensus
    {
        private readonly ConcurrentDictionary<RegisterKey, Task<ConsensusAnswer>> _known = new();

        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) => options.Read == ReadMode.Stale
            ? _known.GetOrAdd(key, knows.ExecuteAsync(key, body, options))
            : registers.ExecuteAsync(key, body, options);

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);
    }
}
