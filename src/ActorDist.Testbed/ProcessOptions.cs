namespace ActorDist.Testbed;

/// <summary>How to start each node of an application as a process. The callbacks run at every start of a node.</summary>
/// <param name="program">An executable, or its assembly (<c>typeof(Program).Assembly.Location</c>).</param>
public sealed class ProcessOptions(string program)
{
    /// <summary>The executable or assembly.</summary>
    public string Program { get; } = program ?? throw new ArgumentNullException(nameof(program));

    /// <summary>A node's arguments. These or its environment must make it listen on <see cref="TestedNode.Port"/>.</summary>
    public Func<ProcessNode, IEnumerable<string>> Arguments { get; init; } = _ => [];

    /// <summary>Changes a node's environment variables, which start as a copy of the test's.</summary>
    public Action<ProcessNode, IDictionary<string, string?>>? Environment { get; init; }

    /// <summary>
    /// The file patterns to copy from the program's directory to each node's working directory. Files that the test has already written
    /// there are not overwritten. The default is <c>appsettings*.json</c>, <c>*.conf</c> and <c>*.hocon</c>.
    /// </summary>
    public IReadOnlyList<string> Files { get; init; } = SettingsFiles;

    /// <summary>Each cluster keeps its nodes' output in a new folder below this one. The default is TestResults beside the tests.</summary>
    public string LogFolder { get; init; } = Path.Combine(AppContext.BaseDirectory, "TestResults");

    internal static IReadOnlyList<string> SettingsFiles { get; } = ["appsettings*.json", "*.conf", "*.hocon"];
}
