using System.Net;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorDist.Node.Page;

/// <summary>Builds HTML files that hold their own scripts, styles and data, and load nothing from the network.</summary>
/// <param name="assemblies">They embed the dashboard's files. If two have the same name, the later assembly's file wins.</param>
internal sealed partial class StandalonePage(params Assembly[] assemblies)
{
    public const string SavedRunRoute = "/saved-run.html";
    public const string ContentType = "text/html; charset=utf-8";

    private static readonly string[] DashboardStyles =
        ["uplot.css", "page.css", "player.css", "layers.css", "cluster.css", "scaling.css", "application.css"];

    /// <summary>The dashboard, replaying a run. <c>save.js</c> replaces the default of <paramref name="json"/>.</summary>
    public string SavedRun(string json = "null") => Of("ActorDist: a recorded run", "replay.js", DashboardStyles, json, $"""
        <body class="dashboard recorded" data-shows="cluster">
        <header><h1>ActorDist</h1><p id="recorded"></p><button id="projector" type="button">Projector</button></header>
        <main>{Read("index.html").Split("<!-- screen -->")[1]}</main>
        """);

    /// <summary>A page whose <paramref name="entry"/> module reads <paramref name="json"/> from the element <c>#data</c>.</summary>
    /// <remarks>The JSON must have every angle bracket escaped. The body starts with its opening tag, and has no closing tag.</remarks>
    public string Of(string title, string entry, string[] styles, string json, string body)
    {
        // Browsers load no modules from a local file, so an import map holds them all as data URLs.
        var modules = new SortedDictionary<string, string>(StringComparer.Ordinal);
        AddModule(modules, entry);

        // Content cannot contain its own hash, so it cannot add a script. A random nonce would give the same run different files.
        var nonce = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(body + json)));
        return $"""
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'nonce-{nonce}'">
            <title>{WebUtility.HtmlEncode(title)}</title><style>{string.Concat(styles.Select(Read))}</style></head>
            {body}
            <script id="data" type="application/json">{json}</script>
            <script type="importmap" nonce="{nonce}">{JsonSerializer.Serialize(new { imports = modules })}</script>
            <script type="module" nonce="{nonce}">import '{entry}';</script>
            </body></html>

            """;
    }

    [GeneratedRegex(@" from '\.[\w./]*/(?<name>[\w-]+\.js)';$", RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Import();

    private void AddModule(SortedDictionary<string, string> modules, string name)
    {
        if (modules.ContainsKey(name))
            return;
        var script = Read(name);
        var withMappedImports = Import().Replace(script, " from '${name}';");
        modules[name] = $"data:text/javascript;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(withMappedImports))}";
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
