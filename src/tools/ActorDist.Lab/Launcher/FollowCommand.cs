using System.CommandLine;
using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Lab.Following;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster follow</c>.</summary>
internal static class FollowCommand
{
    public static Command Create()
    {
        var route = new Argument<string?>("route")
        {
            Description = "The call, as \"[METHOD] /path [body]\". {id} is a new ID. Default: the first call of traffic. "
                + "With --next, text that the method and path must contain.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var next = new Option<bool>("--next") { Description = "Send nothing, and follow the next request of another client." };
        var node = new Option<string?>("--node") { Description = "The node that gets the request. Default: any.", HelpName = "NAME" };
        var headers = new Option<string[]>("--header")
        {
            Description = "A header of the call, as \"Name: value\". May be repeated.",
            DefaultValueFactory = _ => [],
        };
        var contents = new Option<bool>("--contents") { Description = "Also record and show the contents of the messages." };
        var akka = new Option<bool>("--akka") { Description = "Also list the messages between Akka's own actors on one node." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object with all messages instead of the table." };
        return new Command("follow", "Send one request to an application, and list the messages that it causes on all nodes.")
        {
            route, next, node, headers, contents, akka, json,
        }.WithAction(async (parsed, cancellation) =>
        {
            var plan = new FollowPlan
            {
                Route = parsed.GetValue(route),
                Next = parsed.GetValue(next),
                Node = parsed.GetValue(node),
                Headers = parsed.GetRequiredValue(headers),
                Contents = parsed.GetValue(contents),
            };
            var trace = await new RequestFollower(ClusterCommand.OpenHome(parsed), plan).FollowAsync(cancellation);
            if (parsed.GetValue(json))
                Console.WriteLine(JsonSerializer.Serialize(trace, JsonSerializerOptions.Web));
            else
                Console.WriteLine(trace.ToText(parsed.GetValue(akka)));
            return trace.Rows.Count > 0 ? CommandAction.Done : CommandAction.NotClean;
        });
    }
}
