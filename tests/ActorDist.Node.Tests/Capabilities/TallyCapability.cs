using System.Diagnostics.Metrics;
using System.Globalization;
using System.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Names;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Management.Commands;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using Akka.Actor;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Node.Tests.Capabilities;

/// <summary>A minimal example of a capability, with all its parts. It keeps named counters in replicated registers.</summary>
internal sealed class TallyCapability : Capability
{
    public override IEnumerable<IStateMachine> StateMachines => [new TallyMachine()];

    public override IEnumerable<string> Panels => ["tallies"];

    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddSingleton<Tallies>();

    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [new TallyPalette(services.GetRequiredService<Tallies>())];

    public override IEnumerable<KeyValuePair<string, NameLister>> Names(IServiceProvider services) =>
        [new(TallyMachine.KindName, (_, begins, limit) => services.GetRequiredService<KeyNames>().ListAsync(TallyMachine.KindName, begins, limit))];

    public override void MapRoutes(IEndpointRouteBuilder routes) => routes
        .MapPost("/v1/tallies/{name}", async http =>
        {
            var count = await http.RequestServices.GetRequiredService<Tallies>().CountAsync((string)http.Request.RouteValues["name"]!);
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new TallyBody(count));
        })
        .WithMetadata(new RouteDescription("tallies", "Counts one more.") { Answer = typeof(TallyBody) });
}

/// <summary>The current value of a counter.</summary>
internal sealed record TallyBody(int Count);

/// <summary>The state machine of kind <c>tally</c>. Every command adds 1.</summary>
internal sealed class TallyMachine : IStateMachine
{
    public const string KindName = "tally";

    public string Kind => KindName;

    public bool IsRead(ReadOnlySpan<byte> body) => false;

    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var count = current.Exists ? int.Parse(current.Content.Span, CultureInfo.InvariantCulture) : 0;
        var next = Encoding.UTF8.GetBytes($"{count + 1}");
        return Transition.Changed(next, next);
    }
}

/// <summary>The typed client.</summary>
internal sealed class Tallies(IConsensus consensus)
{
    private static readonly Meter Meter = new("ActorDist.Tallies");
    private static readonly Counter<int> Counted = Meter.CreateCounter<int>("actordist.tallies.counted");

    public async Task<int> CountAsync(string name)
    {
        var answer = await consensus.ExecuteAsync(new RegisterKey(TallyMachine.KindName, name), Array.Empty<byte>(), default);
        Counted.Add(1);
        return answer.Outcome.Kind == OutcomeKind.Done
            ? int.Parse(answer.Outcome.Reply.Span, CultureInfo.InvariantCulture)
            : throw new InvalidOperationException(answer.Outcome.Reason);
    }
}

/// <summary>The palette <c>tally</c>.</summary>
internal sealed class TallyPalette(Tallies tallies) : CommandPaletteHandler(Definition)
{
    private static CommandPalette Definition { get; } = new("tally", "counts under names",
    [
        new CommandDefinitionBuilder().WithName("count").WithDescription("one more")
            .WithArgument(b => b.WithName("name").WithDescription("what is counted").WithSwitch("-n").IsMandatory(true)).Build(),
    ]);

    public override Props HandlerProps => Props.Create(() => new Handler(tallies));

    private sealed class Handler : CommandHandlerActor
    {
        public Handler(Tallies tallies)
            : base(Definition) => Process("count", (command, arguments) => _ = tallies.CountAsync(arguments.Required("name")).PipeTo(
                Sender, Self, count => new CommandResponse($"{count}"), failure => new ErroredCommandResponse(failure.Message)));
    }
}
