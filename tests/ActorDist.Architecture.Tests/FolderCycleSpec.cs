using Mono.Cecil;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>
/// The top-level folders of a project form no dependency cycle. Namespaces cannot show this, because a released type keeps its
/// namespace when its file moves. The sources give each type's folder, and the assembly gives the types that it uses.
/// </summary>
public sealed class FolderCycleSpec
{
    [Theory]
    [InlineData("ActorDist.Autoscale", "ActorDist.Autoscale")]
    [InlineData("ActorDist.Cluster", "ActorDist.Cluster")]
    [InlineData("ActorDist.Course", "ActorDist.Course")]
    [InlineData("ActorDist.Dashboard", "ActorDist.Dashboard")]
    [InlineData("ActorDist.Lab", "lab")]
    [InlineData("ActorDist.Management", "ActorDist.Management")]
    [InlineData("ActorDist.Node", "actordist")]
    [InlineData("ActorDist.NodeVerification", "ActorDist.NodeVerification")]
    public void Folders_form_no_cycle(string project, string assembly)
    {
        var folders = FoldersOfTypes(project);
        using var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, $"{assembly}.dll"));
        var uses = module.GetTypes()
            .SelectMany(type => UsedBy(type).SelectMany(TypesIn).OfType<TypeDefinition>().Distinct()
                .Select(used => (User: NameOf(type), Used: NameOf(used))))
            .Where(use => folders.ContainsKey(use.User) && folders.ContainsKey(use.Used))
            .Select(use => new Use(folders[use.User], folders[use.Used], $"{use.User} uses {use.Used}"))
            .Where(use => !string.Equals(use.From, use.To, StringComparison.Ordinal))
            .DistinctBy(use => (use.From, use.To))
            .ToList();
        Assert.NotEmpty(uses);

        var cycles = uses.Select(use => ShortestCycleThrough(use, uses)).Where(cycle => cycle.Length > 0);
        var steps = (cycles.MinBy(cycle => cycle.Length) ?? []).Select(use => $"{use.From} -> {use.To}: {use.Example}").ToList();
        Assert.True(
            steps.Count == 0,
            $"Folder cycle:\n{string.Join('\n', steps)}\nRemove one of these uses, or move its type to a folder that both may depend on.");
    }

    /// <summary>Searches breadth first, and returns an empty path if there is no cycle.</summary>
    private static Use[] ShortestCycleThrough(Use first, List<Use> uses)
    {
        var visited = new HashSet<string>(StringComparer.Ordinal);
        var paths = new Queue<Use[]>([[first]]);
        while (paths.TryDequeue(out var path))
        {
            var folder = path[^1].To;
            if (string.Equals(folder, first.From, StringComparison.Ordinal))
                return path;
            if (!visited.Add(folder))
                continue;
            foreach (var next in uses.Where(use => string.Equals(use.From, folder, StringComparison.Ordinal)))
                paths.Enqueue([.. path, next]);
        }

        return [];
    }

    /// <summary>A file in the project's root counts as a folder of its own.</summary>
    private static Dictionary<string, string> FoldersOfTypes(string project)
    {
        var folders = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var file in SourceFile.In(project))
        {
            foreach (var type in file.Types)
                folders[type] = file.PathParts[0];
        }

        return folders;
    }

    private static string NameOf(TypeReference type) => type.FullName.Split('/', '`')[0];

    private static IEnumerable<object?> UsedBy(TypeDefinition type) =>
    [
        type.BaseType,
        .. type.Interfaces.Select(each => each.InterfaceType),
        .. type.Fields.Select(field => field.FieldType),
        .. type.Methods.SelectMany(method => method.Parameters.Select(parameter => parameter.ParameterType).Append(method.ReturnType)),
        .. type.Methods.Where(method => method.HasBody).SelectMany(method => method.Body.Instructions.Select(each => each.Operand)
            .Concat(method.Body.ExceptionHandlers.Select(handler => handler.CatchType))),
    ];

    private static IEnumerable<TypeReference> TypesIn(object? reference) => reference switch
    {
        GenericInstanceType generic => generic.GenericArguments.Append(generic.ElementType).SelectMany(TypesIn),
        GenericInstanceMethod generic => generic.GenericArguments.Append(generic.DeclaringType).SelectMany(TypesIn),
        TypeSpecification derived => TypesIn(derived.ElementType),
        TypeReference type => [type],
        MemberReference member => TypesIn(member.DeclaringType),
        _ => [],
    };

    private sealed record Use(string From, string To, string Example);
}
