using Akka.Actor;

namespace ActorDist.Cluster.Sharding;

/// <summary>Runs a <see cref="RegionSurvey"/> from outside an actor.</summary>
public static class RegionSurveyTask
{
    /// <summary>Queries every member's region of one type for its shards. Completes within <see cref="RegionSurvey.Patience"/>.</summary>
    public static Task<RegionSurvey.Result> SurveyRegionsAsync(this ActorSystem system, string region)
    {
        var result = new TaskCompletionSource<RegionSurvey.Result>(TaskCreationOptions.RunContinuationsAsynchronously);
        system.ActorOf(Props.Create(() => new Collector(region, result)).WithDeploy(Deploy.Local));
        return result.Task;
    }

    private sealed class Collector : ReceiveActor
    {
        private readonly string _region;

        public Collector(string region, TaskCompletionSource<RegionSurvey.Result> result)
        {
            _region = region;
            Receive<RegionSurvey.Result>(answer =>
            {
                result.TrySetResult(answer);
                Context.Stop(Self);
            });
        }

        protected override void PreStart() => Context.ActorOf(RegionSurvey.Props(_region));
    }
}
