using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>A project that <c>dotnet pack</c> publishes, read from its project file and lock file.</summary>
internal sealed class PackedProject
{
    private const string PackageProps = "Package.props";
    private const string OlderApplicationsProps = "OlderApplications.props";
    private static readonly string Root = Path.GetFullPath("../../../..", AppContext.BaseDirectory);

    private readonly string _file;
    private readonly XDocument _project;

    private PackedProject(string file)
    {
        _file = file;
        _project = XDocument.Load(file);
    }

    public static IEnumerable<PackedProject> All => SourceFile.Projects.Values
        .SelectMany(folder => Directory.GetFiles(folder, "*.csproj"))
        .Select(file => new PackedProject(file))
        .Where(project => project.Imports(PackageProps));

    public string Name => Property(_project, "PackageId") ?? Path.GetFileNameWithoutExtension(_file);

    public string AssemblyName => Property(_project, "AssemblyName") ?? Name;

    /// <summary>False for a template package, which contains no assembly.</summary>
    public bool HasAssembly => Property(_project, "IncludeBuildOutput") is not "false";

    /// <summary>A tool carries its dependencies inside, so only a library's can conflict with those of an application.</summary>
    public bool IsLibrary => HasAssembly && Property(_project, "OutputType") is not "Exe" && !Imports("LabProgram.props");

    public IEnumerable<string> Frameworks => Imports(OlderApplicationsProps)
        ? Property(BuildFile(OlderApplicationsProps), "TargetFrameworks")!.Split(';')
        : LockFile().Select(framework => framework.Key);

    /// <summary>The other vendors' packages that this one depends on, each with its version range.</summary>
    public IEnumerable<(string Id, string Range)> Dependencies(string framework) =>
        Imports(OlderApplicationsProps) ? DependenciesForOlderApplications(framework) : [.. Locked("Direct"), .. PublishedPins()];

    private static XDocument BuildFile(string name) => XDocument.Load(Path.Combine(Root, "build", name));

    private static string? Property(XDocument file, string name) => file.Descendants(name).LastOrDefault()?.Value;

    private static string Attribute(XElement element, string name) => element.Attribute(name)?.Value ?? "";

    private bool Imports(string name) =>
        _project.Descendants("Import").Any(import => Attribute(import, "Project").EndsWith($"/{name}", StringComparison.Ordinal));

    private JsonObject LockFile()
    {
        var text = File.ReadAllText(Path.Combine(Path.GetDirectoryName(_file)!, "packages.lock.json"));
        return JsonNode.Parse(text)!["dependencies"]!.AsObject();
    }

    private IEnumerable<(string Id, string Range)> Locked(string type)
    {
        var privateIds = _project.Descendants("PackageReference")
            .Concat(BuildFile("../Directory.Build.props").Descendants("PackageReference"))
            .Where(reference => Attribute(reference, "PrivateAssets") is "all")
            .Select(reference => Attribute(reference, "Include"))
            .ToHashSet(StringComparer.Ordinal);
        return LockFile().Single().Value!.AsObject()
            .Where(package => string.Equals((string?)package.Value!["type"], type, StringComparison.Ordinal))
            .Where(package => !privateIds.Contains(package.Key))
            .Select(package => (package.Key, (string)package.Value!["requested"]!));
    }

    private IEnumerable<(string Id, string Range)> PublishedPins()
    {
        var kept = Attribute(BuildFile(PackageProps).Descendants("CopyAssetsWithoutPins").Single(), "Keep");
        return Locked("CentralTransitive").Where(pin => Regex.IsMatch(pin.Id, $"^({kept})", RegexOptions.None, TimeSpan.FromMinutes(1)));
    }

    /// <summary>These projects are packed without pins and with an older Akka.NET than their lock file names.</summary>
    private IEnumerable<(string Id, string Range)> DependenciesForOlderApplications(string framework)
    {
        var props = BuildFile(OlderApplicationsProps);
        foreach (var (id, range) in Locked("Direct"))
            yield return (id, id.StartsWith("Akka", StringComparison.Ordinal) ? Property(props, "AkkaVersion")! : range);

        var forFramework = props.Descendants("PackageReference")
            .Where(reference => Attribute(reference.Parent!, "Condition").Contains(framework, StringComparison.Ordinal));
        foreach (var reference in forFramework)
            yield return (Attribute(reference, "Include"), $"[{Attribute(reference, "VersionOverride")}, )");
    }
}
