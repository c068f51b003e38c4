using System.CommandLine;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;

namespace ActorDist.Lab.Launcher;

/// <summary>The options of <c>cluster traffic</c> that describe the requests to an application.</summary>
internal sealed class AppTrafficOptions
{
    private readonly Option<string[]> _routes = new("--route")
    {
        Description = "A call to the application, as \"[METHOD] /path [body]\". {id} is unique per request, {n} counts them, and {key} is "
            + $"n modulo {AppRoute.Keys}. If repeated, a request makes the calls in order, each to the next node.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string?> _body = new("--body") { Description = "The body of the calls that have none." };

    private readonly Option<string[]> _headers = new("--header")
    {
        Description = "A header of every call, as \"Name: value\". May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<bool> _retry = new("--retry")
    {
        Description = "After no answer or a server error, send the same call to the next node, for up to 60 s.",
    };

    private readonly Option<string?> _expect = new("--expect")
    {
        Description = "Text that the answer to the last call must contain. Any other answer counts as wrong. "
            + "If that call is a GET with {id} in its path, it is repeated at the end, to find lost writes.",
    };

    private readonly Option<string?> _watch = new("--watch") { Description = "A path to read from every node each second." };

    public IReadOnlyList<Option> All => [_routes, _body, _headers, _retry, _expect, _watch];

    public TrafficPlan Read(ParseResult parsed) => new()
    {
        Routes = parsed.GetRequiredValue(_routes),
        Body = parsed.GetValue(_body),
        Headers = parsed.GetRequiredValue(_headers),
        Retry = parsed.GetValue(_retry),
        Expect = parsed.GetValue(_expect),
        Watch = parsed.GetValue(_watch),
    };
}
