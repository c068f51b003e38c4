using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorDist.Simulation.Isolation;

/// <summary>
/// Makes an assembly call <see cref="Statics.Enter"/> before it uses a static field, and makes its static constructors repeatable. Unlike
/// a load context per process, this keeps one identity per type, so tests can use a node's objects and the JIT compiles each method once.
/// </summary>
internal static class StaticsRewriter
{
    public const string Initializer = "<InitializeStatics>";
    public const string ModuleType = "<ModuleStatics>";

    /// <summary>Writes the copy and its symbols.</summary>
    /// <param name="from">The assembly.</param>
    /// <param name="to">The copy.</param>
    /// <param name="alsoRewrite">Makes further changes before the copy is written.</param>
    /// <returns>The source file of its Main method, if the symbols name one.</returns>
    public static string? Rewrite(string from, string to, Action<ModuleDefinition>? alsoRewrite = null)
    {
        using var resolver = ModuleReader.ResolverFor(from);
        using var module = ModuleReader.Read(from, resolver);
        var enter = module.ImportReference(typeof(Statics).GetMethod(nameof(Statics.Enter)));
        var enterByReference = module.ImportReference(typeof(Statics).GetMethod(nameof(Statics.EnterByReference)));
        foreach (var type in module.GetTypes().ToList())
        {
            // If a type has an explicit static constructor, trigger it on entry to its methods, as the runtime does. It may set the fields
            // of other types.
            var isEager = !type.IsBeforeFieldInit && type.GetStaticConstructor() is not null && !IsCompilerCache(type);
            foreach (var method in type.Methods.Where(method => method.HasBody))
                Instrument(method, enter, enterByReference, entersOwnType: isEager && method.IsStatic != method.IsConstructor);
            AddInitializer(type, enter);
        }

        alsoRewrite?.Invoke(module);
        module.Write(to, new WriterParameters { WriteSymbols = module.HasSymbols });
        return module.EntryPoint?.DeclaringType is { } program
            ? program.NestedTypes.Prepend(program).SelectMany(type => type.Methods)
                .SelectMany(method => method.DebugInformation.SequencePoints).FirstOrDefault()?.Document.Url
            : null;
    }

    private static bool IsCompilerCache(TypeReference type) => type.Name is ['<', '>', ..] or "<Module>"
        || type.Name.StartsWith("<PrivateImplementationDetails>", StringComparison.Ordinal);

    private static void Instrument(MethodDefinition method, MethodReference enter, MethodReference enterByReference, bool entersOwnType)
    {
        var uses = method.Body.Instructions.Where(each => each.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld)
            .Select(each => (Instruction: each, Type: ((FieldReference)each.Operand).DeclaringType))
            .Where(use => !IsCompilerCache(use.Type) && use.Type.Scope != method.Module.TypeSystem.CoreLibrary).ToList();
        if (entersOwnType)
            uses.Add((method.Body.Instructions[0], Instantiate(method.DeclaringType)));
        if (uses.Count == 0)
            return;
        method.Body.SimplifyMacros();
        var code = method.Body.GetILProcessor();
        foreach (var (instruction, type) in uses)
        {
            // Overwrite the original instruction with the start of the inserted code, and add a copy after it. Branches, handlers and
            // breakpoints point to the original object, so they then run the inserted code too.
            var first = instruction.Previous is { OpCode.OpCodeType: OpCodeType.Prefix } prefix ? prefix : instruction;
            var moved = Instruction.Create(OpCodes.Nop);
            (moved.OpCode, moved.Operand, first.OpCode, first.Operand) = (first.OpCode, first.Operand, OpCodes.Ldtoken, type);
            code.InsertAfter(first, moved);
            code.InsertAfter(first, Instruction.Create(OpCodes.Call, moved.OpCode.Code is Code.Ldsflda ? enterByReference : enter));
        }

        method.Body.OptimizeMacros();
    }

    private static void AddInitializer(TypeDefinition type, MethodReference enter)
    {
        var (module, original, owner) = (type.Module, type.GetStaticConstructor(), type);
        var fields = type.Fields.Where(field => field is { IsStatic: true, IsLiteral: false, RVA: 0 }).ToList();
        if (type.Name is "<Module>" && original is not null)
        {
            // Reflection cannot see <Module>, so move its initializer to a new type.
            module.Types.Add(owner = new TypeDefinition("", ModuleType, TypeAttributes.Abstract | TypeAttributes.Sealed, module.TypeSystem.Object));
            type.Methods.Remove(original);
            owner.Methods.Add(original);
        }
        else if (IsCompilerCache(type) || (original is null && fields.Count == 0))
        {
            return;
        }

        fields.ForEach(field => field.IsInitOnly = false);
        const MethodAttributes Plain = MethodAttributes.Private | MethodAttributes.Static;
        var added = new MethodDefinition(original?.Name ?? Initializer, original?.Attributes ?? Plain, module.TypeSystem.Void);
        var code = added.Body.GetILProcessor();
        if (original is not null)
        {
            // Move the static constructor's body to a plain method, and add a new constructor that calls Statics.Enter. Code that was not
            // rewritten, such as a compiled expression, still triggers that one.
            (original.Name, original.Attributes) = (Initializer, Plain);
            code.Emit(OpCodes.Ldtoken, Instantiate(owner));
            code.Emit(OpCodes.Call, enter);
        }

        code.Emit(OpCodes.Ret);
        type.Methods.Add(added);
    }

    private static TypeReference Instantiate(TypeDefinition type) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. type.GenericParameters]) : type;
}
