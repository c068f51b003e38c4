using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorDist.Node.Page;

/// <summary>Builds the one HTML file that replays a run offline. The dashboard or the demo fills in the run.</summary>
/// <param name="assemblies">They embed the dashboard's files. If two have the same name, the later assembly's file wins.</param>
internal sealed partial class SavedRunPage(params Assembly[] assemblies)
{
    public const string Route = "/saved-run.html";
    public const string ContentType = "text/html; charset=utf-8";

    private const string Entry = "replay.js";
    private static readonly string[] Styles =
        ["uplot.css", "page.css", "player.css", "layers.css", "cluster.css", "scaling.css", "application.css"];

    /// <summary>The page around a run.</summary>
    /// <param name="json">The run, with every angle bracket escaped. <c>save.js</c> replaces the default.</param>
    public string Of(string json = "null")
    {
        // Browsers load no modules from a local file, so an import map holds them all as data URLs.
        var modules = new SortedDictionary<string, string>(StringComparer.Ordinal);
        AddModule(modules, Entry);
        var map = JsonSerializer.Serialize(new { imports = modules });
        var mapHash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(map)));
        var policy = $"default-src 'none'; style-src 'unsafe-inline'; script-src data: 'sha256-{mapHash}'";
        return $"""
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="{policy}">
            <title>ActorDist: a recorded run</title><style>{string.Concat(Styles.Select(Read))}</style></head>
            <body class="dashboard recorded" data-shows="cluster">
            <header><h1>ActorDist</h1><p id="recorded"></p><button id="projector" type="button">Projector</button></header>
            <main>{Read("index.html").Split("<!-- screen -->")[1]}</main>
            <script id="run" type="application/json">{json}</script>
            <script type="importmap">{map}</script>
            <script type="module" src="{DataUrl($"import '{Entry}';")}"></script>
            </body></html>

            """;
    }

    private static string DataUrl(string script) => $"data:text/javascript;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(script))}";

    [GeneratedRegex(@" from '\./(?<name>[\w-]+\.js)';$", RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Import();

    private void AddModule(SortedDictionary<string, string> modules, string name)
    {
        if (modules.ContainsKey(name))
            return;
        var script = Read(name);
        modules[name] = DataUrl(Import().Replace(script, " from '${name}';"));
        foreach (Match import in Import().Matches(script))
            AddModule(modules, import.Groups["name"].Value);
    }

    private string Read(string name)
    {
        var owner = assemblies.Last(assembly => assembly.GetManifestResourceInfo($"page/{name}") is not null);
        using var reader = new StreamReader(owner.GetManifestResourceStream($"page/{name}")!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
