using System.Text.RegularExpressions;

namespace ActorDist.Harness.Processes;

/// <summary>Finds the other programs and names commands, in a source checkout or among installed .NET tools.</summary>
/// <param name="folder">The folder of the running program. In a checkout, that is artifacts/bin/PROJECT/CONFIGURATION.</param>
internal sealed partial class Installation(string folder)
{
    private readonly DirectoryInfo _own = new(Path.TrimEndingDirectorySeparator(folder));
    private readonly bool _hasScripts = File.Exists(Path.Combine(folder, "../../../../scripts/lab.sh"));

    public static Installation Current { get; } = new(AppContext.BaseDirectory);

    /// <summary>The root of the source checkout that built this program, or null for an installed tool.</summary>
    public string? Checkout => _hasScripts ? Path.GetFullPath("../../../..", _own.FullName) : null;

    /// <summary>The folder of the scripts as the user typed it, such as ./scripts. Null if no script started this program.</summary>
    public string? Scripts { get; set; }

    /// <summary>The cluster's folder, if the user passed <c>--home</c>. Advice without it would act on another cluster.</summary>
    public string? Home { get; set; }

    /// <summary>Whether the user types commands into PowerShell instead of a POSIX shell.</summary>
    public bool UsesPowerShell { get; init; } = OperatingSystem.IsWindows();

    /// <summary>Rewrites the commands in a text so that the user can paste them.</summary>
    public string Hint(string text) => Script().Replace(text, match =>
    {
        var name = match.Groups["name"].Value;
        var command = CommandFor(name, written: match.Value);
        var hasHome = text.AsSpan(match.Index + match.Length).StartsWith("--home ", StringComparison.Ordinal)
            || text.AsSpan(0, match.Index).EndsWith($"={Quote(Home ?? "")} ", StringComparison.Ordinal);
        if (Home is null || hasHome)
            return command;

        return name switch
        {
            "cluster.sh " => $"{command}--home {Quote(Home)} ",
            "pbm " when !UsesPowerShell => $"ACTORDIST_HOME={Quote(Home)} {command}",
            _ => command,
        };
    });

    private string CommandFor(string script, string written)
    {
        if (!_hasScripts)
            return ToolCommand(script);
        if (UsesPowerShell)
            return $"./scripts/{PowerShellWrapper(script)}";
        return Scripts is null ? written : $"{Quote(Scripts)}/{script}";
    }

    /// <summary>A word as the user's shell must get it.</summary>
    public string Quote(string path)
    {
        if (path.All(letter => char.IsLetterOrDigit(letter) || letter is '/' or '.' or '_' or '-'))
            return path;

        var escapedQuote = UsesPowerShell ? "''" : @"'\''";
        return $"'{path.Replace("'", escapedQuote, StringComparison.Ordinal)}'";
    }

    private static string PowerShellWrapper(string script) => script switch
    {
        "pbm " => "pbm.ps1 ",
        "bench.sh crdt " => "lab.ps1 bench-crdt-",
        "bench.sh " => "lab.ps1 bench-",
        _ => script.Replace(".sh", ".ps1", StringComparison.Ordinal),
    };

    private static string ToolCommand(string script) => script switch
    {
        "pbm " => "pbm ",
        "lab.sh " => "lab ",
        "cluster.sh " => "lab cluster ",
        "demo.sh --stage" => "lab stage",
        "demo.sh " => "lab demo ",
        "bench.sh crdt " => "lab bench-crdt-",
        _ => "lab bench-",
    };

    /// <summary>The path of a project's executable. If there is none, the path at which a build would put it.</summary>
    public string Find(string project, string executable)
    {
        var file = OperatingSystem.IsWindows() ? executable + ".exe" : executable;
        var built = Path.GetFullPath(Path.Combine(_own.FullName, "../..", project, _own.Name));
        string?[] folders = [built, _own.FullName, ToolPath(_own), .. Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? []];
        return folders.OfType<string>().Select(each => Path.Combine(each, file)).FirstOrDefault(File.Exists) ?? Path.Combine(built, file);
    }

    /// <summary>A program that has the cluster's commands. A package for one platform has only the program with all commands.</summary>
    public string Lab => !_hasScripts && Find("ActorDist.Tools", "actordist-tools") is var tools && File.Exists(tools)
        ? tools
        : Find("ActorDist.Lab", "lab");

    /// <summary>How to get the node's executable.</summary>
    public string NodeAdvice => _hasScripts
        ? "Build it with: dotnet build -c Release"
        : $"Install it with: dotnet tool install ActorDist.Node {(ToolPath(_own) is { } tools ? $"--tool-path \"{tools}\"" : "--global")}";

    /// <summary><c>dotnet tool install</c> unpacks a tool below TOOL-PATH/.store, and puts its command in TOOL-PATH.</summary>
    private static string? ToolPath(DirectoryInfo? below) =>
        below is null ? null : below.Name is ".store" ? below.Parent?.FullName : ToolPath(below.Parent);

    [GeneratedRegex(
        @"(?<![\w/.-])(?:\./scripts/)?(?<name>demo\.sh --stage|bench\.sh crdt |(?:lab|cluster|demo|bench)\.sh (?!compare)"
        + @"|(?<=^|[:;] |[Uu]se |[Rr]un |/)pbm )",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Script();
}
