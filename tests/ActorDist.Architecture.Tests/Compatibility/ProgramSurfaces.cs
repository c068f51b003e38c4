using System.CommandLine;
using System.CommandLine.Completions;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Agent;
using ActorDist.Cluster.Commands;
using ActorDist.Node.Configuration;
using ActorDist.Node.Tests.Http;
using ActorDist.Testing.Http;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Xunit;
using Command = System.CommandLine.Command;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>Lists the commands, flags, routes and settings of the programs, without starting a node.</summary>
internal static partial class ProgramSurfaces
{
    public static Surface Commands(string program, Command root)
    {
        var surface = new Surface();
        AddCommand(surface, program, root);
        return surface;
    }

    /// <summary>
    /// Every palette that a packed assembly defines. A nested handler only wraps another one. The lab serves a part of the node's
    /// <c>fault</c> palette to applications, and <see cref="RecordedCommandsSpec"/> checks that it adds nothing.
    /// </summary>
    public static IEnumerable<CommandPalette> Palettes() => PackedProject.All
        .Where(project => project.HasAssembly)
        .SelectMany(project => Assembly.Load(project.AssemblyName).GetTypes())
        .Where(type => type.IsSubclassOf(typeof(CommandPaletteHandler)) && !type.IsNested && type.Assembly != typeof(LinkPalette).Assembly)
        .Select(type => (CommandPalette)type.GetProperty("Definition")!.GetValue(null)!);

    public static Surface Pbm()
    {
        var surface = new Surface();

        // pbm's own options have no table other than its help.
        var help = (string)Assembly.Load("pbm").GetType("ActorDist.Pbm.CommandLine.HelpText")!.GetField("General")!.GetValue(null)!;
        surface.Add("pbm", OptionInHelp().Matches(help).Select(option => option.Value));
        foreach (var (palette, command) in Palettes().SelectMany(palette => palette.Commands.Select(command => (palette, command))))
        {
            var item = $"pbm {palette.ModuleName} {command.Name}";
            surface.Require(item, command.Arguments.Where(argument => argument.IsMandatory).Select(argument => argument.Name));
            surface.Add(item, command.Arguments.Where(argument => argument.AllowsMultiple).Select(argument => $"repeatable {argument.Name}"));
            foreach (var argument in command.Arguments)
                surface.Add(item, argument.Switch.Select(name => argument.TakesValue ? $"{name} <{argument.Name}>" : name));
        }

        return surface;
    }

    /// <summary>Every route of the API, with the parameters, status codes and JSON fields of its OpenAPI description.</summary>
    public static async Task<Surface> RoutesAsync()
    {
        await using var app = LoopbackServer.Create().Build();
        app.UseRouting();
        app.MapShippedRoutes(hasOptionalRoutes: true);
        using var http = await app.StartWithClientAsync();
        var document = JsonNode.Parse(await http.GetStringAsync("/openapi.json", TestContext.Current.CancellationToken))!;
        var surface = new Surface();
        foreach (var route in ((IEndpointRouteBuilder)app).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>())
        {
            var path = route.RoutePattern.RawText!;
            var isStaticFile = Path.GetExtension(path) is not ("" or ".json");
            if (isStaticFile)
                continue;
            foreach (var method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["ANY"])
                surface.Add($"{method} {path}", Facts("", document["paths"]![path]?[method.ToLowerInvariant()]));
        }

        surface.Add("components", Facts("", document["components"]));
        return surface;
    }

    public static Surface Settings()
    {
        var surface = new Surface();
        var defaults = ConfigurationFactory.ParseString(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "hocon/actordist.conf")));
        surface.Add("profiles", HoconLayers.Profiles);
        foreach (var (name, section) in defaults.Root.GetObject().Items)
            AddSetting(surface, name, section);
        return surface;
    }

    private static void AddCommand(Surface surface, string item, Command command)
    {
        surface.Add(item, command.Aliases.Select(alias => $"alias {alias}"));
        surface.Require(item, command.Options.Where(option => option.Required).Select(option => option.Name));
        foreach (var (index, argument) in command.Arguments.Index())
        {
            surface.Add(item, Values($"argument {index + 1}", argument, argument.Arity));
            if (argument.Arity.MinimumNumberOfValues > 0 && !argument.HasDefaultValue)
                surface.Require(item, $"argument {index + 1}");
        }

        foreach (var option in command.Options)
        {
            var isFlag = option.ValueType == typeof(bool);
            surface.Add(item, option.Aliases.Append(option.Name).SelectMany(name => isFlag ? [name] : Values(name, option, option.Arity)));
        }

        foreach (var child in command.Subcommands.Where(child => !child.Hidden))
            AddCommand(surface, $"{item} {child.Name}", child);
    }

    private static IEnumerable<string> Values(string name, Symbol symbol, ArgumentArity arity) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(choice => $"{name} {choice.Label}")
            .Append(arity.MaximumNumberOfValues > 0 ? $"{name} <value>" : name)
            .Concat(arity.MaximumNumberOfValues > 1 ? [$"repeatable {name}"] : []);

    /// <summary>The leaves of an OpenAPI fragment, without prose and independent of order.</summary>
    private static IEnumerable<string> Facts(string path, JsonNode? node) => node switch
    {
        null => [],
        JsonArray items => items.SelectMany(item => Facts(path, item)),
        JsonObject parameter when parameter["in"] is JsonValue place => Facts($"{path} {place} {parameter["name"]}", parameter["schema"]),
        JsonObject fields => fields.SelectMany(field => field.Key switch
        {
            "description" or "summary" or "title" or "tags" or "operationId" or "example" or "examples" or "required" => [],
            "properties" => field.Value!.AsObject().SelectMany(property => Facts($"{path} .{property.Key}", property.Value)),
            "responses" when path.Length == 0 =>
                Facts(" responses", field.Value).Concat(field.Value!.AsObject().Select(answer => $"responses {answer.Key}")),
            "content" or "schema" or "application/json" or "type" => Facts(path, field.Value),
            _ => Facts($"{path} {field.Key}", field.Value),
        }).DefaultIfEmpty(path.Trim()),
        _ => [$"{path} {node}".Trim()],
    };

    private static void AddSetting(Surface surface, string path, HoconValue value)
    {
        if (!value.IsObject())
        {
            surface.Add(path, $"default {value}".Trim());
            return;
        }

        surface.Add(path);
        foreach (var (name, inner) in value.GetObject().Items)
            AddSetting(surface, $"{path}.{name}", inner);
    }

    [GeneratedRegex(@"(?<=^  (?:-\w, )?)--?[a-z]+", RegexOptions.Multiline, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex OptionInHelp();
}
