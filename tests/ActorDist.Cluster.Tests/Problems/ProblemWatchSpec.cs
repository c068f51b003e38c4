using ActorDist.Cluster.Health;
using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Problems;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Problems;

[Slow]
public sealed class ProblemWatchSpec : IAsyncDisposable
{
    private readonly ActorSystem _system = ActorSystem.Create("watched", "akka { loglevel = off, stdout-loglevel = off }");

    public async ValueTask DisposeAsync() => await _system.Terminate();

    [Fact]
    [FullTier]
    public async Task A_walk_reaches_100000_entities_in_bounded_steps()
    {
        const int Shards = 100;
        const int EntitiesPerShard = 1000;
        var shards = Enumerable.Range(0, Shards).Select(_ => _system.ActorOf(Props.Create(() => new Parent(EntitiesPerShard)))).ToList();
        await Task.WhenAll(shards.Select(shard =>
            shard.Ask<ActorIdentity>(new Identify(0), Eventually.Patience, TestContext.Current.CancellationToken)));
        var walk = new ActorWalk((ExtendedActorSystem)_system);

        var steps = Enumerable.Range(0, 7).Select(_ => walk.Step().ToList()).ToList();

        Assert.All(steps, step => Assert.InRange(step.Count, 1, 15_000));
        Assert.Equal(Shards * EntitiesPerShard, steps.SelectMany(step => step).Distinct().Count(actor => actor.Path.Name.StartsWith('e')));
    }

    [Fact]
    public async Task A_restart_loop_becomes_a_finding_of_the_doctor_even_with_logging_off()
    {
        ProblemWatch.Of(_system);
        var job = _system.ActorOf(Props.Create(() => new Failing()), "job");

        await Eventually.HoldsAsync(() =>
        {
            job.Tell("secret");
            return ProblemHealth.Check(_system).Any();
        });

        var finding = Assert.Single(ProblemHealth.Check(_system));
        Assert.Equal(("restarts", HealthStatus.Warning), (finding.Check, finding.Status));
        Assert.Matches(@"^/user/job: .* Since 2.* Last exception: IOException: offline \(TimeoutException: slow\)\.$", finding.Message);
    }

    [Fact]
    public async Task A_top_level_actor_that_fails_to_start_is_listed()
    {
        var watch = ProblemWatch.Of(_system);
        _system.ActorOf(Props.Create(() => new FailingAtStart()), "job");

        await Eventually.HoldsAsync(() => watch.Problems.Count > 0);

        var problem = Assert.Single(watch.Problems);
        Assert.Equal(("/user/job", "IOException: offline"), (problem.Actor, problem.Exception));
    }

    [Fact]
    public void The_internals_that_show_an_actors_progress_are_found_in_this_version_of_Akka() => Assert.True(ActorAccess.IsBound);

    [Fact]
    public void Exceptions_in_which_Akka_quotes_a_message_show_only_their_type()
    {
        var overflow = new StashOverflowException("secret", new IOException("full"));

        Assert.Equal("StashOverflowException (IOException: full)", ExceptionText.Of(overflow));
        Assert.Equal("IllegalActorStateException", ExceptionText.Of(new IllegalActorStateException("secret")));
    }

    [Fact]
    public void An_open_circuit_breaker_does_not_hide_the_error_that_names_the_database()
    {
        var cause = new IOException("no connection to db:5432", new TimeoutException("timed out"));

        var text = ExceptionText.Of(new Akka.Pattern.OpenCircuitException("calls are failing fast", cause));

        Assert.Equal("IOException: no connection to db:5432 (TimeoutException: timed out)", text);
    }

    private sealed class FailingAtStart : ReceiveActor
    {
        protected override void PreStart() => throw new IOException("offline");
    }

    private sealed class Parent : ReceiveActor
    {
        public Parent(int children)
        {
            for (var i = 0; i < children; i++)
                Context.ActorOf(Props.Empty, $"e{i}");
        }
    }

    private sealed class Failing : UntypedActor
    {
        protected override void OnReceive(object message) => throw new IOException("offline\nsecond line", new TimeoutException("slow"));
    }
}
