using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorDist.Simulation.Isolation;

/// <summary>
/// Makes the entry points of persistence queries ask <see cref="Interception"/> first. Applications call the concrete read journal, whose
/// methods cannot be overridden, so no plugin setting could replace it.
/// </summary>
internal static class InterceptionRewriter
{
    private static readonly (string Assembly, string Type, Func<MethodDefinition, bool> Selects)[] Targets =
    [
        ("Akka.Persistence.Query", "PersistenceQuery", method => method.Name is "ReadJournalFor"),
        ("Akka.Persistence.Sql", "SqlReadJournal", method => method.ReturnType.Name is "Source`2"),
    ];

    /// <summary>Replaces the copy's links to those of the assemblies that the build output has.</summary>
    public static void RewriteAll(string output, string copy)
    {
        foreach (var (assembly, typeName, selects) in Targets)
        {
            var file = Path.Combine(output, $"{assembly}.dll");
            if (!File.Exists(file))
                continue;
            using var resolver = ModuleReader.ResolverFor(file);
            using var module = ModuleReader.Read(file, resolver);
            var methods = module.Types.Where(type => string.Equals(type.Name, typeName, StringComparison.Ordinal))
                .SelectMany(type => type.Methods);
            foreach (var method in methods.Where(method => method is { IsPublic: true, IsStatic: false } && selects(method)))
                AddPrologue(method);
            var target = Path.Combine(copy, Path.GetFileName(file));
            File.Delete(target);
            module.Write(target);
        }
    }

    /// <summary>Adds <c>if (Interception.Answer(name, this, arguments) is { } answer) return (TResult)answer;</c></summary>
    private static void AddPrologue(MethodDefinition method)
    {
        var il = method.Body.GetILProcessor();
        var original = method.Body.Instructions[0];
        List<Instruction> prologue =
        [
            il.Create(OpCodes.Ldstr, method.Name),
            il.Create(OpCodes.Ldarg_0),
            il.Create(OpCodes.Ldc_I4, method.Parameters.Count),
            il.Create(OpCodes.Newarr, method.Module.TypeSystem.Object),
        ];
        foreach (var parameter in method.Parameters)
        {
            // Boxing leaves a reference unchanged.
            prologue.AddRange(
                il.Create(OpCodes.Dup),
                il.Create(OpCodes.Ldc_I4, parameter.Index),
                il.Create(OpCodes.Ldarg, parameter),
                il.Create(OpCodes.Box, parameter.ParameterType),
                il.Create(OpCodes.Stelem_Ref));
        }

        var declined = il.Create(OpCodes.Pop);
        prologue.AddRange(
            il.Create(OpCodes.Call, method.Module.ImportReference(typeof(Interception).GetMethod(nameof(Interception.Answer)))),
            il.Create(OpCodes.Dup),
            il.Create(OpCodes.Brfalse, declined),
            il.Create(OpCodes.Unbox_Any, method.ReturnType),
            il.Create(OpCodes.Ret),
            declined);
        foreach (var instruction in prologue)
            il.InsertBefore(original, instruction);
    }
}
