using System.Text.Json;
using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;

namespace ActorDist.Lab.AppInit;

/// <summary>
/// Finds the routes of minimal APIs and controllers in C# sources, by their usual spelling. Asking the application would mean starting
/// it, with its databases.
/// </summary>
internal static partial class SourceEndpoints
{
    private const int TimeoutMs = 10_000;
    private const RegexOptions Options = RegexOptions.ExplicitCapture;

    /// <summary>A parameter list. An attribute in it may have parentheses of its own.</summary>
    private const string Parameters = @"\((?<parameters>([^()]|\([^()]*\))*)\)";

    public static IReadOnlyList<AppEndpoint> Read(string project) => Parse(
        FileTree.OfProject(Path.GetDirectoryName(project)!).Values.OfType<FileInfo>()
            .Where(file => file.Extension is ".cs")
            .Select(file => File.ReadAllText(file.FullName)));

    public static IReadOnlyList<AppEndpoint> Parse(IEnumerable<string> sources)
    {
        var texts = sources.Select(text => CommentLine().Replace(text, "")).ToList();
        var types = texts.SelectMany(text => TypeDeclaration().Matches(text))
            .ToLookup(type => type.Groups["name"].Value, StringComparer.Ordinal);
        return [.. texts.SelectMany(text => MappedIn(text).Concat(ActionsIn(text))).Select(route => Describe(route, types))];
    }

    private static IEnumerable<Route> MappedIn(string text)
    {
        var prefixes = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var group in GroupVariable().Matches(text).Select(match => match.Groups))
            prefixes[group["variable"].Value] = $"{prefixes.GetValueOrDefault(group["target"].Value)}/{group["path"]}";

        return from call in MapCall().Matches(text).Select(match => match.Groups)
               let path = $"{prefixes.GetValueOrDefault(call["target"].Value)}/{call["prefix"]}/{call["path"]}"
               select new Route(call["method"].Value, path, call["parameters"].Value);
    }

    private static IEnumerable<Route> ActionsIn(string text)
    {
        var controllers = Controller().Matches(text);
        foreach (var action in ActionMethod().Matches(text).Cast<Match>())
        {
            var controller = controllers.LastOrDefault(each => each.Index < action.Index)?.Groups;
            var own = action.Groups["path"].Value.TrimStart('~');
            var path = (own.StartsWith('/') ? own : $"{controller?["path"]}/{own}")
                .Replace("[controller]", controller?["name"].Value, StringComparison.Ordinal)
                .Replace("[action]", action.Groups["name"].Value, StringComparison.Ordinal);
            yield return new Route(action.Groups["method"].Value, path, action.Groups["parameters"].Value);
        }
    }

    private static AppEndpoint Describe(Route route, ILookup<string, Match> types)
    {
        var declared = Declarations(route.Parameters).ToList();
        List<EndpointInput> inputs = [];
        foreach (var parameter in PathParameter().Matches(route.Path).Select(match => match.Groups))
        {
            var name = parameter["name"].Value;
            var type = declared.Find(each => each.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Type;
            inputs.Add(new EndpointInput(name, InputPlace.Path, KindOf(type ?? parameter["constraint"].Value) ?? InputKind.Text));
        }

        var inPath = inputs.ConvertAll(input => input.Name);
        foreach (var (type, name) in declared.ExceptBy(inPath, each => each.Name, StringComparer.OrdinalIgnoreCase))
        {
            // A nullable parameter is optional, and KindOf does not know it.
            if (KindOf(type) is { } kind)
                inputs.Add(new EndpointInput(name, InputPlace.Query, kind));
            else if (!inputs.Exists(input => input.Place == InputPlace.Body))
                inputs.AddRange(types[type].Take(1).SelectMany(FieldsOf));
        }

        var segments = PathParameter().Replace(route.Path, "{${name}}").Split('/', StringSplitOptions.RemoveEmptyEntries);
        return new AppEndpoint(route.Method.ToUpperInvariant(), $"/{string.Join('/', segments)}", inputs);
    }

    /// <summary>The constructor of a class usually takes services, so only that of a record counts.</summary>
    private static IEnumerable<EndpointInput> FieldsOf(Match type)
    {
        var positional = type.Groups["record"].Success ? Declarations(type.Groups["parameters"].Value) : [];
        var settable = Property().Matches(type.Groups["members"].Value).Select(TypeAndName);
        foreach (var (fieldType, name) in positional.Concat(settable))
        {
            if (KindOf(fieldType.TrimEnd('?')) is { } kind)
                yield return new EndpointInput(JsonNamingPolicy.CamelCase.ConvertName(name), InputPlace.Body, kind);
        }
    }

    private static IEnumerable<(string Type, string Name)> Declarations(string parameters) => parameters.Split(',')
        .Where(parameter => !parameter.Contains("FromHeader", StringComparison.Ordinal))
        .Select(parameter => Declaration().Match(parameter))
        .Where(match => match.Success)
        .Select(TypeAndName);

    private static (string Type, string Name) TypeAndName(Match match) => (match.Groups["type"].Value, match.Groups["name"].Value);

    private static InputKind? KindOf(string type) => type switch
    {
        "string" => InputKind.Text,
        "int" or "long" or "uint" or "ulong" or "decimal" or "double" => InputKind.Number,
        "Guid" or "guid" => InputKind.Guid,
        "bool" => InputKind.Boolean,
        _ => null,
    };

    [GeneratedRegex(@"^\s*//.*$", Options | RegexOptions.Multiline, TimeoutMs)]
    private static partial Regex CommentLine();

    [GeneratedRegex("""\b(?<variable>\w+)\s*=\s*(?<target>\w+)\s*\.MapGroup\(\s*"(?<path>[^"]*)"\s*\)""", Options, TimeoutMs)]
    private static partial Regex GroupVariable();

    [GeneratedRegex(
        """\b(?<target>\w+)\s*(\.MapGroup\(\s*"(?<prefix>[^"]*)"\s*\)\s*)?\.Map(?<method>Get|Post|Put|Patch)\(\s*"(?<path>[^"]*)"\s*,"""
            + $@"(\s*(static\s+|async\s*)*([\w<>, ]+\s)?{Parameters}\s*=>)?",
        Options,
        TimeoutMs)]
    private static partial Regex MapCall();

    [GeneratedRegex("""Route\(\s*"(?<path>[^"]*)"\s*\)[^{;]*?\bclass\s+(?<name>\w+?)(Controller)?\b""", Options, TimeoutMs)]
    private static partial Regex Controller();

    [GeneratedRegex(
        """\[Http(?<method>Get|Post|Put|Patch)\b(\(\s*"(?<path>[^"]*)")?[^;]*?\bpublic\s[^(;]*?\b(?<name>\w+?)(Async)?\s*""" + Parameters,
        Options,
        TimeoutMs)]
    private static partial Regex ActionMethod();

    [GeneratedRegex(
        $@"\b((?<record>record)(\s+(class|struct))?|class)\s+(?<name>\w+)\s*({Parameters})?[^{{;]*"
            + @"(\{(?<members>([^{}]|\{[^{}]*\})*))?",
        Options,
        TimeoutMs)]
    private static partial Regex TypeDeclaration();

    [GeneratedRegex(@"\bpublic\s+(required\s+)?(?<type>\w+\??)\s+(?<name>\w+)\s*\{\s*get;\s*(set|init);", Options, TimeoutMs)]
    private static partial Regex Property();

    [GeneratedRegex(@"(^|[\s\]])(?<type>\w+\??)\s+(?<name>\w+)\s*(=.*)?$", Options, TimeoutMs)]
    private static partial Regex Declaration();

    [GeneratedRegex(@"\{\**(?<name>\w+)(:(?<constraint>\w+))?[^}]*\}", Options, TimeoutMs)]
    private static partial Regex PathParameter();

    private sealed record Route(string Method, string Path, string Parameters);
}
