using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorDist.Simulation.Isolation;

/// <summary>
/// Sends a project's own calls for a randomized hash code through <see cref="StringHashes"/>. The runtime's seed cannot differ instead,
/// because all machines share the hash tables in the static fields of .NET and Akka.NET.
/// </summary>
internal static class StringHashRewriter
{
    public static void Rewrite(ModuleDefinition module)
    {
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody))
        {
            var calls = method.Body.Instructions.Where(IsHashCall).ToList();
            if (calls.Count == 0)
                continue;

            method.Body.SimplifyMacros();
            calls.ForEach(call => Redirect(method, call));
            method.Body.OptimizeMacros();
        }
    }

    /// <summary>A call with a prefix is on a value type or a type parameter, and has an address on the stack.</summary>
    private static bool IsHashCall(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call or Code.Callvirt, Previous: not { OpCode.OpCodeType: OpCodeType.Prefix } }
        && instruction.Operand is MethodReference { Name: "GetHashCode" or "Combine" or "ToHashCode" };

    private static void Redirect(MethodDefinition method, Instruction call)
    {
        var target = (MethodReference)call.Operand;
        switch (target.DeclaringType.FullName)
        {
            case "System.String" or "System.HashCode":
                method.Body.GetILProcessor().InsertAfter(call, Instruction.Create(OpCodes.Call, Import(nameof(StringHashes.Vary))));
                break;
            case "System.Object" when call.OpCode.Code is Code.Callvirt:
                ReplaceWith(nameof(StringHashes.OfObject));
                break;
            case "System.StringComparer"
                or "System.Collections.Generic.EqualityComparer`1<System.String>"
                or "System.Collections.Generic.IEqualityComparer`1<System.String>"
                when call.OpCode.Code is Code.Callvirt && target.Parameters is [{ ParameterType.FullName: not "System.Object" }]:
                ReplaceWith(nameof(StringHashes.OfComparer));
                break;
        }

        void ReplaceWith(string name)
        {
            call.OpCode = OpCodes.Call;
            call.Operand = Import(name);
        }

        MethodReference Import(string name) => method.Module.ImportReference(typeof(StringHashes).GetMethod(name));
    }
}
