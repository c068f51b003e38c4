using Mono.Cecil;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>Finds the types that a release promises: those that the user docs show, and those that their signatures need.</summary>
internal static class DocumentedTypes
{
    /// <summary>The full names of the promised types in these modules.</summary>
    public static IReadOnlySet<string> In(IEnumerable<ModuleDefinition> modules, UserDocs docs)
    {
        var visible = modules.SelectMany(module => module.GetTypes()).Where(PublicApi.IsVisible)
            .ToDictionary(type => type.FullName, StringComparer.Ordinal);
        var shown = visible.Values.Where(type => !type.IsNested && NamesOf(type).Any(name => docs.Show(type.Namespace, name)));
        var pending = new Queue<TypeReference>(shown);
        var found = new HashSet<string>(StringComparer.Ordinal);
        while (pending.TryDequeue(out var next))
        {
            if (!visible.TryGetValue(next.FullName, out var type) || !found.Add(type.FullName))
                continue;
            foreach (var needed in NeededBy(type).SelectMany(PartsOf))
                pending.Enqueue(needed);
        }

        return found;
    }

    /// <summary>Code uses an attribute without its suffix, and an extension method without its class.</summary>
    private static IEnumerable<string> NamesOf(TypeDefinition type)
    {
        var name = type.Name.Split('`')[0];
        yield return name;
        if (name.EndsWith(nameof(Attribute), StringComparison.Ordinal))
            yield return name[..^nameof(Attribute).Length];
        foreach (var method in type.Methods.Where(method => method.IsPublic && PublicApi.IsExtension(method)))
            yield return method.Name;
    }

    private static IEnumerable<TypeReference?> NeededBy(TypeDefinition type)
    {
        var methods = type.Methods.Where(PublicApi.IsVisible).ToList();
        var generics = type.GenericParameters.Concat(methods.SelectMany(method => method.GenericParameters));
        return
        [
            type.BaseType,
            type.DeclaringType,
            .. type.NestedTypes,
            .. type.Interfaces.Select(each => each.InterfaceType),
            .. type.Fields.Where(PublicApi.IsVisible).Select(field => field.FieldType),
            .. methods.Select(method => method.ReturnType),
            .. methods.SelectMany(method => method.Parameters).Select(parameter => parameter.ParameterType),
            .. generics.SelectMany(generic => generic.Constraints).Select(constraint => constraint.ConstraintType),
        ];
    }

    private static IEnumerable<TypeReference> PartsOf(TypeReference? type) => type switch
    {
        null => [],
        GenericInstanceType generic => generic.GenericArguments.SelectMany(PartsOf).Append(generic.ElementType),
        TypeSpecification derived => PartsOf(derived.ElementType),
        _ => [type],
    };
}
