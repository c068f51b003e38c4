using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorDist.Lab.Rewriting;

/// <summary>Inserts calls of the hooks into one assembly. Each method throws <see cref="NotSupportedException"/> for a misfit.</summary>
internal sealed class HookWeaver(ModuleDefinition module, TypeDefinition hooks)
{
    /// <summary>Adds a field and a method for each hook. The assembly gains no dependency, so it also runs without the agent.</summary>
    public static TypeDefinition AddHookClass(ModuleDefinition core)
    {
        if (core.GetType(HookClass.Name) is not null)
            throw new NotSupportedException("It was rewritten before.");

        var any = core.TypeSystem.Object;
        var function = new TypeReference("System", "Func`3", core, core.TypeSystem.CoreLibrary);
        for (var index = 0; index < 3; index++)
            function.GenericParameters.Add(new GenericParameter(function));
        var handler = function.MakeGenericInstanceType(any, any, any);
        var invoke = new MethodReference("Invoke", function.GenericParameters[2], handler) { HasThis = true };
        invoke.Parameters.Add(new ParameterDefinition(function.GenericParameters[0]));
        invoke.Parameters.Add(new ParameterDefinition(function.GenericParameters[1]));

        var type = new TypeDefinition("", HookClass.Name, TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed, any);
        foreach (var name in Enum.GetNames<Hook>())
        {
            var field = new FieldDefinition(name, FieldAttributes.Public | FieldAttributes.Static, handler);
            type.Fields.Add(field);
            type.Methods.Add(CallerOf(field, invoke, any));
        }

        core.Types.Add(type);
        return type;
    }

    public static Instruction Null() => Instruction.Create(OpCodes.Ldnull);

    public static Instruction This() => Instruction.Create(OpCodes.Ldarg_0);

    public static Instruction Load(FieldDefinition field) => Instruction.Create(OpCodes.Ldfld, field);

    /// <summary>Loads the method's first argument of a type.</summary>
    public static Instruction Argument(MethodDefinition method, string typeName)
    {
        var parameter = method.Parameters.FirstOrDefault(each => string.Equals(each.ParameterType.Name, typeName, StringComparison.Ordinal))
            ?? throw new NotSupportedException($"{method.DeclaringType.Name}.{method.Name} takes no {typeName}.");
        return Instruction.Create(OpCodes.Ldarg, parameter);
    }

    /// <summary>The method's only call of another method.</summary>
    public static Instruction CallIn(MethodDefinition method, string callee) => Only(
        method.Body.Instructions.Where(each => string.Equals((each.Operand as MethodReference)?.Name, callee, StringComparison.Ordinal)),
        $"call of {callee} in {method.Name}");

    public static void Prepend(MethodDefinition method, params Instruction[] code)
    {
        for (var index = 0; index < code.Length; index++)
            method.Body.Instructions.Insert(index, code[index]);
    }

    public static void InsertAfter(MethodDefinition method, Instruction previous, params Instruction[] code)
    {
        var editor = method.Body.GetILProcessor();
        foreach (var instruction in Enumerable.Reverse(code))
            editor.InsertAfter(previous, instruction);
    }

    public static void BeforeReturn(MethodDefinition method, Func<Instruction[]> code)
    {
        // Branches may lead to a return, so its instruction stays in place.
        foreach (var exit in Returns(method))
        {
            exit.OpCode = OpCodes.Nop;
            InsertAfter(method, exit, [.. code(), Instruction.Create(OpCodes.Ret)]);
        }
    }

    /// <summary>Takes two objects from the stack, and leaves one.</summary>
    public Instruction Call(Hook hook) => Instruction.Create(OpCodes.Call, module.ImportReference(hooks.Methods[(int)hook]));

    public MethodDefinition Method(string type, string name) => Editable(Only(
        TypeOf(type).Methods.Where(each => each.HasBody && string.Equals(each.Name, name, StringComparison.Ordinal)), $"{type}.{name}"));

    public IEnumerable<MethodDefinition> Constructors(string type) =>
        TypeOf(type).GetConstructors().Where(each => !each.IsStatic).Select(Editable);

    public FieldDefinition Field(string type, string name, string fieldType) => Only(
        TypeOf(type).Fields.Where(each => (each.Name, each.FieldType.Name) == (name, fieldType)), $"{type}.{name}");

    /// <summary>Adds a field to a class, and makes its constructors store the hook's result there.</summary>
    public FieldDefinition Tag(string type, Hook hook)
    {
        // A larger struct would not match the layout in precompiled callers.
        if (TypeOf(type).IsValueType)
            throw new NotSupportedException($"{type} is not a class.");

        var field = new FieldDefinition(HookClass.TagField, FieldAttributes.Public, module.TypeSystem.Object);
        TypeOf(type).Fields.Add(field);
        foreach (var constructor in Constructors(type))
            BeforeReturn(constructor, () => [This(), This(), Null(), Call(hook), Instruction.Create(OpCodes.Stfld, field)]);
        return field;
    }

    /// <summary>Calls a hook at the start of a method.</summary>
    public void Notify(MethodDefinition method, Hook hook, Instruction argument) =>
        Prepend(method, argument, Null(), Call(hook), Instruction.Create(OpCodes.Pop));

    /// <summary>Changes a method to <c>var saved = hook(arguments); try { ... } finally { Leave(saved); }</c>.</summary>
    public void Scope(MethodDefinition method, Hook hook, params Instruction[] arguments)
    {
        var body = method.Body;
        var saved = AddLocal(body, module.TypeSystem.Object);
        var result = method.ReturnType.MetadataType is MetadataType.Void ? null : AddLocal(body, method.ReturnType);
        var cleanup = Instruction.Create(OpCodes.Ldloc, saved);
        var end = result is null ? Instruction.Create(OpCodes.Nop) : Instruction.Create(OpCodes.Ldloc, result);
        foreach (var exit in Returns(method))
        {
            exit.OpCode = result is null ? OpCodes.Nop : OpCodes.Stloc;
            exit.Operand = result;
            InsertAfter(method, exit, Instruction.Create(OpCodes.Leave, end));
        }

        foreach (var inner in body.ExceptionHandlers)
            inner.HandlerEnd ??= cleanup;
        body.ExceptionHandlers.Add(new ExceptionHandler(ExceptionHandlerType.Finally)
        {
            TryStart = body.Instructions[0],
            TryEnd = cleanup,
            HandlerStart = cleanup,
            HandlerEnd = end,
        });
        Instruction[] tail = [cleanup, Null(), Call(Hook.Leave), Instruction.Create(OpCodes.Pop), Instruction.Create(OpCodes.Endfinally)];
        InsertAfter(method, body.Instructions[^1], [.. tail, end, Instruction.Create(OpCodes.Ret)]);
        Prepend(method, [.. arguments, Call(hook), Instruction.Create(OpCodes.Stloc, saved)]);
    }

    private static MethodDefinition CallerOf(FieldDefinition hook, MethodReference invoke, TypeReference any)
    {
        var method = new MethodDefinition($"On{hook.Name}", MethodAttributes.Public | MethodAttributes.Static, any);
        method.Parameters.Add(new ParameterDefinition(any));
        method.Parameters.Add(new ParameterDefinition(any));
        var code = method.Body.GetILProcessor();
        var withoutHook = Instruction.Create(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Ldsfld, hook);
        code.Emit(OpCodes.Brfalse_S, withoutHook);
        code.Emit(OpCodes.Ldsfld, hook);
        code.Emit(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Ldarg_1);
        code.Emit(OpCodes.Callvirt, invoke);
        code.Emit(OpCodes.Ret);
        code.Append(withoutHook);
        code.Emit(OpCodes.Ret);
        return method;
    }

    private static VariableDefinition AddLocal(MethodBody body, TypeReference type)
    {
        var local = new VariableDefinition(type);
        body.Variables.Add(local);
        body.InitLocals = true;
        return local;
    }

    /// <summary>A short branch might not reach across the added code.</summary>
    private static MethodDefinition Editable(MethodDefinition method)
    {
        method.Body.SimplifyMacros();
        return method;
    }

    private static List<Instruction> Returns(MethodDefinition method) =>
        [.. method.Body.Instructions.Where(each => each.OpCode == OpCodes.Ret)];

    private static T Only<T>(IEnumerable<T> matches, string name) =>
        matches.ToList() is [var only] ? only : throw new NotSupportedException($"It has no single {name}.");

    private TypeDefinition TypeOf(string name) => module.GetType(name) ?? throw new NotSupportedException($"It has no type {name}.");
}
