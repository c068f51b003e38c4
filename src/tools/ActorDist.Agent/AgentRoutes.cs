using System.Globalization;
using System.Text.Json;
using ActorDist.Agent.Actors;
using ActorDist.Dashboard.Page;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Harness.Applications;
using ActorDist.Management.Timelines;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Agent;

/// <summary>The part of an ActorDist node's HTTP API that the launcher and the page use.</summary>
internal sealed class AgentRoutes(AppAgent agent)
{
    public async Task ServeAsync(HttpContext http)
    {
        var answer = LocalRequests.IsLocal(http) && LocalRequests.HasOwnOrigin(http.Request)
            ? await AnswerAsync(http)
            : Error(StatusCodes.Status403Forbidden, $"The lab serves only {LocalRequests.Rule}, and no other site's page.");
        http.Response.StatusCode = answer.Status;
        await http.Response.WriteAsJsonAsync(answer.Body, JsonSerializerOptions.Web, http.RequestAborted);
    }

    private static Answer Error(int status, string error) => new(new { Error = error }, status);

    private static long After(HttpContext http) =>
        long.TryParse(http.Request.Query["after"], NumberStyles.None, CultureInfo.InvariantCulture, out var after) ? after : 0;

    private async Task<Answer> AnswerAsync(HttpContext http)
    {
        if (ActorRoutes.Serves(http.Request))
        {
            var (body, status) = await agent.Actors.AnswerAsync(http);
            return new Answer(body, status);
        }

        var route = $"{http.Request.Method} {http.Request.Path}";
        return route switch
        {
            "GET /ready" => Readiness(),
            "GET /cluster/local-events" => Events(http),
            "GET /v1/faults/node" => Faults(),
            "POST /v1/faults/node" => await BreakAsync(http),
            "DELETE /v1/faults/node" => Heal(),
            "PUT /v1/faults/node/clock" => Error(StatusCodes.Status403Forbidden, "The clock of an application cannot be skewed."),
            _ when agent.NonMember is { } outside => Describe(route, outside),
            _ when agent.View is { } view => await DescribeAsync(route, view, http),
            _ => Error(StatusCodes.Status503ServiceUnavailable, "The application's actor system has not started."),
        };
    }

    private async Task<Answer> DescribeAsync(string route, AgentView view, HttpContext http) => route switch
    {
        "GET /cluster/members" => new Answer(view.Members()),
        "GET /cluster/phi" => new Answer(view.Phi()),
        "GET /cluster/gossip" => new Answer(new { Report = await view.GossipAsync(After(http), http.RequestAborted) }),
        "GET /v1/health" => new Answer(view.Health()),
        "GET /v1/doctor" => new Answer(view.Diagnosis()),
        "GET /cluster/overview" => Overview(view.Reports()),
        _ => Error(StatusCodes.Status404NotFound, $"The lab has no route {route}. The application is on port {agent.Peers.Self.AppPort}."),
    };

    private Answer Describe(string route, NonMemberView view) => route switch
    {
        "GET /cluster/members" => new Answer(NonMemberView.Members),
        "GET /v1/health" => new Answer(view.Health()),
        "GET /v1/doctor" => new Answer(new { Status = "unknown", Checks = Array.Empty<object>() }),
        "GET /cluster/overview" => Overview(reports: []),
        _ => Error(StatusCodes.Status404NotFound, $"{agent.Identity.Name} is no cluster member, so it has no route {route}."),
    };

    private Answer Overview(IEnumerable<object> reports) => new(new
    {
        SelfNode = agent.Identity.Name,
        Time = DateTimeOffset.UtcNow,
        Features = Array.Empty<string>(),
        ShardCounts = new { },
        Nodes = reports,
    });

    private Answer Readiness()
    {
        if (agent.LastingObstacle is { } lasting)
            return NotReady(lasting, AgentSettings.StuckState);
        if (agent.Obstacle is { } obstacle)
            return NotReady(obstacle, state: null);

        var state = agent.NonMember is null ? null : AgentSettings.NonMemberState;
        return new Answer(new { Ready = true, Reasons = Array.Empty<string>(), State = state });

        static Answer NotReady(string reason, string? state) =>
            new(new { Ready = false, Reasons = (string[])[reason], State = state }, StatusCodes.Status503ServiceUnavailable);
    }

    private Answer Events(HttpContext http)
    {
        var read = agent.Events.Read(After(http), $"{http.Request.Query["kinds"]}".Split(','));
        return new Answer(new { read.Last, read.Events });
    }

    private Answer Faults()
    {
        var faults = agent.Identity.Faults;
        var rules = faults.Rules().Select(fault => new { fault.Link.From, fault.Link.To, Rule = $"{fault.Rule}" });
        return new Answer(new { Node = faults.Self, ClockSkew = "0s", Rules = rules, Links = faults.Observe() });
    }

    private async Task<Answer> BreakAsync(HttpContext http)
    {
        try
        {
            var body = await JsonSerializer.DeserializeAsync<RulesBody>(http.Request.Body, JsonSerializerOptions.Web, http.RequestAborted);
            if (body?.Rules is not [_, ..] rules)
                return Error(StatusCodes.Status400BadRequest, "The body lists no rules.");

            var faults = rules.Select(rule => rule.ToFault()).ToList();
            agent.Peers.Refresh();
            agent.Identity.Faults.Apply(faults);
            var command = LinkCommand.Describe(faults);
            agent.Events.Record(FaultCommands.EventKind, command.Verb, command.Text);
            return Faults();
        }
        catch (Exception e) when (e is JsonException or FaultRefusedException)
        {
            return Error(StatusCodes.Status400BadRequest, $"The rules are invalid: {e.Message}");
        }
    }

    private Answer Heal()
    {
        if (agent.Identity.Faults.Rules().Count > 0)
            agent.Events.Record(FaultCommands.EventKind, "heal");
        agent.Identity.Faults.Heal();
        return Faults();
    }

    private sealed record Answer(object Body, int Status = StatusCodes.Status200OK);

    private sealed record RulesBody(IReadOnlyList<LineLink>? Rules);
}
