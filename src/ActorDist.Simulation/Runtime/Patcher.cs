using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorDist.Simulation.Runtime;

/// <summary>Writes copies of framework assemblies in which each hooked method first checks for its hook.</summary>
internal static class Patcher
{
    /// <summary>Part of the cache key. Raise it when the generated code changes.</summary>
    public const int Version = 1;

    /// <summary>The runtime seeds its hash functions before Main runs, so that seed comes from this environment variable.</summary>
    public const string HashSeedVariable = "ACTORDIST_SIMULATION_HASH_SEED";

    /// <summary>Patches the assemblies of one folder into another, and returns the files that it wrote.</summary>
    /// <exception cref="PlatformNotSupportedException">The framework lacks a method that a hook names.</exception>
    public static IReadOnlyList<string> Patch(string framework, string output)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(framework);
        var slots = Hooks.All.Select(each => each.Hook.Assembly).Distinct(StringComparer.Ordinal)
            .ToDictionary(name => name, name => Open(Path.Combine(framework, $"{name}.dll"), resolver), StringComparer.Ordinal);
        var core = slots[HookAttribute.CoreLib];
        var simulated = AddThreadFlag(core);
        SeedFromEnvironment(Find(core.Module, "System.Marvin::GenerateSeed"), OpCodes.Conv_U8);
        SeedFromEnvironment(Find(core.Module, "System.HashCode::GenerateGlobalSeed"), OpCodes.Conv_U4);
        foreach (var (hook, method) in Hooks.All)
            Redirect(slots[hook.Assembly], hook, method.GetParameters().Length, simulated);

        List<string> written = [];
        foreach (var module in slots.Values.Select(type => type.Module))
        {
            written.Add(Path.Combine(output, module.Name));
            module.Write(written[^1]);
        }

        return written;
    }

    /// <exception cref="PlatformNotSupportedException">No single method matches.</exception>
    public static MethodDefinition Find(ModuleDefinition module, string target)
    {
        var parts = target.Split(["::", "(", ")"], StringSplitOptions.None);
        var matches = (module.GetType(parts[0])?.Methods ?? []).Where(method =>
            string.Equals(method.Name, parts[1], StringComparison.Ordinal)
            && (parts.Length == 2 || string.Equals(Signature(method), parts[2], StringComparison.Ordinal)));
        return matches.ToList() is [{ HasBody: true } only]
            ? only
            : throw new PlatformNotSupportedException($"The simulator does not support .NET {Environment.Version}: it cannot hook {target}.");

        static string Signature(MethodDefinition method) => string.Join(',', method.Parameters.Select(each => each.ParameterType.Name));
    }

    private static TypeDefinition Open(string file, IAssemblyResolver resolver)
    {
        var module = ModuleDefinition.ReadModule(file, new ReaderParameters { AssemblyResolver = resolver, InMemory = true });
        // The shipped machine code has the original methods inlined, so only the IL is kept.
        module.Attributes = ModuleAttributes.ILOnly;
        module.Architecture = TargetArchitecture.I386;
        var slots = new TypeDefinition(
            "", Hooks.SlotsType, TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed, module.TypeSystem.Object);
        module.Types.Add(slots);
        return slots;
    }

    private static FieldDefinition AddThreadFlag(TypeDefinition slots)
    {
        var types = slots.Module.TypeSystem;
        var flag = AddField(slots, "Simulated", types.Boolean);
        flag.CustomAttributes.Add(new CustomAttribute(Find(slots.Module, "System.ThreadStaticAttribute::.ctor")));
        var setter = new MethodDefinition(Hooks.Setter, MethodAttributes.Public | MethodAttributes.Static, types.Void);
        setter.Parameters.Add(new ParameterDefinition(types.Boolean));
        Prepend(setter, [Instruction.Create(OpCodes.Ldarg_0), Instruction.Create(OpCodes.Stsfld, flag), Instruction.Create(OpCodes.Ret)]);
        slots.Methods.Add(setter);
        return flag;
    }

    /// <summary>Prepends <c>if (slot != 0) { if (Simulated) return slot(arguments); calledOutside = true; }</c>.</summary>
    private static void Redirect(TypeDefinition slots, HookAttribute hook, int argumentCount, FieldDefinition simulated)
    {
        var (module, method) = (slots.Module, Find(slots.Module, hook.Target));
        var slot = AddField(slots, hook.Target, module.TypeSystem.IntPtr);
        var arguments = (method.HasThis ? method.Parameters.Prepend(method.Body.ThisParameter) : method.Parameters).Take(argumentCount).ToList();
        var call = new CallSite(hook.Before ? module.TypeSystem.Void : method.ReturnType);
        arguments.ForEach(argument => call.Parameters.Add(new ParameterDefinition(argument.ParameterType)));

        var original = method.Body.Instructions[0];
        Instruction[] guard = hook.Guarded
            ? [Instruction.Create(OpCodes.Ldc_I4_1), Instruction.Create(OpCodes.Stsfld, AddField(slots, Hooks.GuardOf(hook), module.TypeSystem.Boolean))]
            : [Instruction.Create(OpCodes.Nop)];
        Prepend(method,
        [
            Instruction.Create(OpCodes.Ldsfld, slot), Instruction.Create(OpCodes.Brfalse, original),
            Instruction.Create(OpCodes.Ldsfld, module.ImportReference(simulated)), Instruction.Create(OpCodes.Brfalse, guard[0]),
            .. arguments.Select(argument => Instruction.Create(OpCodes.Ldarg, argument)),
            Instruction.Create(OpCodes.Ldsfld, slot), Instruction.Create(OpCodes.Calli, call),
            hook.Before ? Instruction.Create(OpCodes.Br, original) : Instruction.Create(OpCodes.Ret),
            .. guard,
        ]);
    }

    private static void SeedFromEnvironment(MethodDefinition method, OpCode convert) => Prepend(method,
    [
        Instruction.Create(OpCodes.Ldstr, HashSeedVariable),
        Instruction.Create(OpCodes.Call, Find(method.Module, "System.Environment::GetEnvironmentVariable(String)")),
        Instruction.Create(OpCodes.Call, Find(method.Module, "System.String::GetNonRandomizedHashCode()")),
        Instruction.Create(convert), Instruction.Create(OpCodes.Ret),
    ]);

    private static void Prepend(MethodDefinition method, IEnumerable<Instruction> instructions)
    {
        foreach (var (index, instruction) in instructions.Index())
            method.Body.Instructions.Insert(index, instruction);
    }

    private static FieldDefinition AddField(TypeDefinition slots, string name, TypeReference type)
    {
        var field = new FieldDefinition(name, FieldAttributes.Public | FieldAttributes.Static, type);
        slots.Fields.Add(field);
        return field;
    }
}
