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
    [InlineData("ActorDist.Dashboard", "ActorDist.Dashboard")]
    [InlineData("ActorDist.Lab", "lab")]
    [InlineData("ActorDist.Management", "ActorDist.Management")]
    [InlineData("ActorDist.Node", "actordist")]
    public void Folders_form_no_cycle(string project, string assembly)
    {
        var folders = FoldersOfTypes(project);
        using var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, $"{assembly}.dll"));
        var uses = module.GetTypes()
            .SelectMany(type => UsedBy(type).SelectMany(TypesIn).OfType<TypeDefinition>().Distinct()
                .Select(used => (User: NameOf(type), Used: NameOf(used))))
            .Where(use => folders.ContainsKey(use.User) && folders.ContainsKey(use.Used))
            .Select(use => (From: folders[use.User], To: folders[use.Used], Example: $"{use.User} uses {use.Used}"))
            .Where(use => !string.Equals(use.From, use.To, StringComparison.Ordinal))
            .DistinctBy(use => (use.From, use.To))
            .ToList();
        Assert.NotEmpty(uses);

        // Repeatedly dropping the edges that have no predecessor or no successor leaves the cycles.
        for (var dropped = 1; dropped > 0;)
        {
            var inner = uses.Select(use => use.From).ToHashSet(StringComparer.Ordinal);
            inner.IntersectWith(uses.Select(use => use.To));
            dropped = uses.RemoveAll(use => !inner.Contains(use.From) || !inner.Contains(use.To));
        }

        Assert.True(uses.Count == 0, $"Folder cycle:\n{string.Join('\n', uses.Select(use => $"{use.From} -> {use.To}: {use.Example}"))}");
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
}
