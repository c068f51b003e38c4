using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>
/// Retries the seeds with exponential backoff until this node is a member. It finds starting seeds quickly, and does not flood the log or
/// network during a long outage. Akka's own retry uses a fixed interval.
/// </summary>
internal sealed class JoinActor : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user.</summary>
    public const string Name = "joining";

    /// <summary>The maximum retry delay.</summary>
    public static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(15);

    private const double Growth = 1.5;

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly JoinBoard _board = JoinBoard.Get(Context.System);
    private readonly IReadOnlyList<Address> _seeds;
    private readonly bool _asks;
    private TimeSpan _pause;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public JoinActor(IReadOnlyList<Address> seeds, TimeSpan pause, bool asks)
    {
        _seeds = seeds;
        _pause = pause;
        _asks = asks;
        _board.Seeds = [.. seeds.Where(seed => !seed.Equals(_cluster.SelfAddress))];
        Receive<AssociationErrorEvent>(error => _board.Note(error.RemoteAddress, error.Cause.Message));
        Receive<Again>(_ => Ask());
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Creates the actor's props.</summary>
    /// <param name="seeds">The seed nodes, which Akka has already tried once.</param>
    /// <param name="pause">The initial retry delay.</param>
    /// <param name="asks">Whether to retry. If false, the actor only records errors, as on the first seed, for which Akka retries.</param>
    public static Props Props(IReadOnlyList<Address> seeds, TimeSpan pause, bool asks) =>
        Akka.Actor.Props.Create(() => new JoinActor(seeds, pause, asks)).WithDeploy(Deploy.Local);

    /// <summary>Returns the next retry delay.</summary>
    public static TimeSpan After(TimeSpan pause) => pause * Growth < LongestPause ? pause * Growth : LongestPause;

    /// <inheritdoc/>
    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<AssociationErrorEvent>(Self);
        Timers.StartSingleTimer(nameof(Again), Again.Instance, _pause);
    }

    /// <inheritdoc/>
    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Ask()
    {
        if (_cluster.SelfMember.Status is not MemberStatus.Removed)
        {
            Context.Stop(Self);
            return;
        }

        if (_asks)
            _cluster.JoinSeedNodes(_seeds);
        _pause = After(_pause);
        Timers.StartSingleTimer(nameof(Again), Again.Instance, _pause);
    }

    private sealed record Again : INoSerializationVerificationNeeded
    {
        private Again()
        {
        }

        public static Again Instance { get; } = new();
    }
}
