using ActorDist.Cluster.Commands;
using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Commands;
using ActorDist.Management.Sharding;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>Runs one <see cref="RegionSurvey"/> and sends the formatted result to a client.</summary>
internal sealed class RegionReport : ReceiveActor
{
    private readonly string _region;

    public RegionReport(IActorRef client, string region, Func<RegionSurvey.Result, CommandResponse> write)
    {
        _region = region;
        Receive<RegionSurvey.Result>(result =>
        {
            client.Tell(result.Answers.IsEmpty && result.Silent.IsEmpty
                ? new ErroredCommandResponse($"no node has a region '{region}'; this node knows: {Known(Context.System)}")
                : write(result));
            Context.Stop(Self);
        });
    }

    public static Props Props(IActorRef client, string region, Func<RegionSurvey.Result, CommandResponse> write) =>
        Akka.Actor.Props.Create(() => new RegionReport(client, region, write)).WithDeploy(Deploy.Local);

    public static string Known(ActorSystem system) =>
        LocalRegions.Of(system).TypeNames is { Count: > 0 } names ? string.Join(", ", names) : "none";

    protected override void PreStart() => Context.ActorOf(RegionSurvey.Props(_region));
}
