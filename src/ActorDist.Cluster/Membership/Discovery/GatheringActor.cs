using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>
/// Runs <see cref="Gathering"/> until this node is a member: discovers peers, identifies them, and then joins or bootstraps a cluster.
/// </summary>
internal sealed class GatheringActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "gathering";

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(5);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly JoinBoard _board = JoinBoard.Get(Context.System);
    private readonly CancellationTokenSource _stopped = new();
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly PeerSearch _search;
    private readonly bool _joins;
    private readonly Gathering _gathering;
    private TimeSpan _pause = ShortestPause;
    private bool _isJoining;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public GatheringActor(PeerSearch search, bool joins)
    {
        _search = search;
        _joins = joins;
        _gathering = new Gathering(_cluster.SelfAddress.ToString(), search.Enough, search.Settled);
        Receive<Tick>(_ => Look());
        Receive<Listing>(Join);
        Receive<Status.Failure>(failure =>
        {
            AbandonJoin();
            Say(failure.Cause.GetBaseException().Message);
        });
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the actor's props.</summary>
    /// <param name="search">The discovery settings.</param>
    /// <param name="joins">True to join the discovered peers, or false to only publish their addresses.</param>
    public static Props Props(PeerSearch search, bool joins) =>
        Akka.Actor.Props.Create(() => new GatheringActor(search, joins)).WithDeploy(Deploy.Local);

    /// <inheritdoc/>
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero);

    /// <inheritdoc/>
    protected override void PostStop()
    {
        _stopped.Cancel();
        _stopped.Dispose();
    }

    private void Look() => _ = LookAsync().PipeTo(Self);

    private async Task<Listing> LookAsync()
    {
        var stopped = _stopped.Token;
        var listed = await _search.List.ReadAsync(stopped);
        // Use one address family, so that a dual-stack machine counts once. Fall back to IPv4, because a node that listens on :: may have
        // IPv4-only peers.
        var family = listed.Any(address => address.AddressFamily == _search.Family) ? _search.Family : AddressFamily.InterNetwork;
        var places = listed.Where(address => address.AddressFamily == family).Distinct()
            .Select(address => new IPEndPoint(address, _search.HelloPort));
        var hellos = await Task.WhenAll(places.Select(place => PeerHello.AskAsync(place, stopped)));
        // Ignore nodes with a different protocol or actor system name.
        var own = _cluster.SelfAddress;
        var found = hellos.OfType<Address>().Where(node => (node.Protocol, node.System) == (own.Protocol, own.System));
        return new Listing([.. found], hellos.Count(hello => hello is null));
    }

    private void Join(Listing listing)
    {
        if (_cluster.SelfMember.Status is not MemberStatus.Removed)
        {
            Context.Stop(Self);
            return;
        }

        var step = _gathering.Look(listing.Found.Select(node => node.ToString()), listing.Silent, Stopwatch.GetElapsedTime(_began));
        Address[] seeds = [.. step.Seeds.Select(Address.Parse)];
        _board.Seeds = [.. seeds.Where(seed => !seed.Equals(_cluster.SelfAddress))];
        // Akka joins the first seed that is in a cluster. If this node is the first seed, it bootstraps once all others reply that they are
        // in none. DiscoveryRegistration's long seed-node-timeout prevents it from bootstrapping without those replies.
        if (_joins && seeds.Length > 0)
            StartJoin(seeds);
        else
            AbandonJoin();
        if (_joins)
            Say(step.Waits ?? "no other node is in a cluster");
        else
            Say($"{seeds.Length} other nodes were discovered");
    }

    private void StartJoin(Address[] seeds)
    {
        _isJoining = true;
        _cluster.JoinSeedNodes(seeds);
    }

    /// <summary>If this node was the first seed of an attempt that kept running, Akka would bootstrap a cluster at its timeout.</summary>
    private void AbandonJoin()
    {
        if (_isJoining)
            AkkaJoin.Abandon(_cluster);
        _isJoining = false;
    }

    private void Say(string waits)
    {
        var text = $"{_search.List}: {waits}";
        if (!string.Equals(_board.Search, text, StringComparison.Ordinal))
            _log.Info("Looking for the cluster at {Search}", text);
        _board.Search = text;
        _pause = _pause * 2 < LongestPause ? _pause * 2 : LongestPause;
        Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _pause);
    }

    private sealed record Listing(IReadOnlyList<Address> Found, int Silent) : INoSerializationVerificationNeeded;

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
