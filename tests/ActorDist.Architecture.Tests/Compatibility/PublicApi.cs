using System.Text.Json;
using Mono.Cecil;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>Lists the public and protected API of an assembly, without nullability annotations.</summary>
internal static class PublicApi
{
    public static Surface Of(ModuleDefinition module)
    {
        var api = new Surface();
        foreach (var type in module.GetTypes().Where(IsVisible))
        {
            var item = type.FullName;
            var methods = type.Methods.Where(IsVisible).ToArray();
            api.Add(item, type.IsInterface ? "interface" : $"extends {Name(type.BaseType)}");
            api.Add(item, type.Interfaces.Select(each => each.InterfaceType)
                .Where(each => each is not TypeDefinition own || IsVisible(own)).Select(each => $"implements {Name(each)}"));
            api.Add(item, type.Fields.Where(IsVisible).Select(Signature));

            // Removing an override breaks no caller: the base member remains.
            api.Add(item, methods.Where(method => !method.IsVirtual || method.IsNewSlot || method.IsStatic).SelectMany(Facts));
            api.Require(item, type.Properties.Where(property => Has(property, "RequiredMemberAttribute")).Select(property => property.Name));
            api.Require(item, type.GenericParameters.Select(Constraints));
            if (!type.IsAbstract && !type.IsSealed)
                api.Add(item, "concrete");
            if (type.IsInterface || (!type.IsSealed && methods.Any(method => method.IsConstructor)))
            {
                api.Add(item, "inheritable");
                api.Require(item, type.Methods.Where(method => method.IsAbstract).Select(Signature));
            }

            if (type.IsInterface)
                api.Require(item, type.Interfaces.Select(each => Name(each.InterfaceType)));
        }

        return api;
    }

    public static bool IsVisible(TypeDefinition type) =>
        type.IsPublic || ((type.IsNestedPublic || type.IsNestedFamily || type.IsNestedFamilyOrAssembly) && IsVisible(type.DeclaringType));

    public static bool IsVisible(MethodDefinition method) => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly;

    public static bool IsVisible(FieldDefinition field) => field.IsPublic || field.IsFamily || field.IsFamilyOrAssembly;

    public static bool IsExtension(MethodDefinition method) => Has(method, "ExtensionAttribute");

    private static IEnumerable<string> Facts(MethodDefinition method) => method.Parameters.Where(parameter => parameter.IsOptional)
        .Select(parameter => $"optional {method.Name}({parameter.Name})")
        .Append(Signature(method));

    private static string Signature(FieldDefinition field) => field is { HasConstant: true, DeclaringType.IsEnum: true }
        ? $"{field.Name} = {JsonSerializer.Serialize(field.Constant)}"
        : $"{field.Name}: {Name(field.FieldType)}"
            + Words((!field.IsPublic, "protected"), (field.IsStatic, "static"), (field.IsLiteral, "const"), (field.IsInitOnly, "readonly"));

    private static string Signature(MethodDefinition method)
    {
        var generics = method.HasGenericParameters ? $"<{string.Join(", ", method.GenericParameters.Select(Constraints))}>" : "";
        var parameters = method.Parameters.Select(parameter => $"{Name(parameter.ParameterType)} {parameter.Name}" + Words(
            (parameter.IsOut, "out"),
            (parameter.IsIn, "in"),
            (Has(parameter, "ParamArrayAttribute") || Has(parameter, "ParamCollectionAttribute"), "params")));
        return $"{method.Name}{generics}({string.Join(", ", parameters)}): {Name(method.ReturnType)}" + Words(
            (!method.IsPublic, "protected"),
            (method.IsStatic, "static"),
            (method.IsVirtual && !method.IsFinal, "virtual"),
            (IsExtension(method), "extension"));
    }

    private static string Constraints(GenericParameter parameter) =>
        string.Join(' ', parameter.Constraints.Select(each => Name(each.ConstraintType)).Prepend($"{parameter.Name} {parameter.Attributes}"));

    /// <summary>Without the namespace, for a readable snapshot. A type that changes its namespace is reported as removed.</summary>
    private static string Name(TypeReference type) => type switch
    {
        GenericInstanceType generic => $"{Name(generic.ElementType)}<{string.Join(", ", generic.GenericArguments.Select(Name))}>",
        RequiredModifierType modified => $"{Name(modified.ElementType)} {modified.ModifierType.Name}",
        TypeSpecification derived => Name(derived.ElementType) + derived.Name[derived.ElementType.Name.Length..],
        { IsNested: true, IsGenericParameter: false } => $"{Name(type.DeclaringType)}.{type.Name}",
        _ => type.Name.Split('`')[0],
    };

    private static bool Has(ICustomAttributeProvider member, string attribute) =>
        member.CustomAttributes.Any(each => string.Equals(each.AttributeType.Name, attribute, StringComparison.Ordinal));

    private static string Words(params (bool Applies, string Word)[] words) =>
        string.Concat(words.Where(each => each.Applies).Select(each => $" {each.Word}"));
}
