using System.Reflection;
using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Isolation;

/// <summary>The static fields of one type. They hold the values of the process that used them last, and the others' values are saved.</summary>
internal sealed class TypeStatics(Type type, Action initialize)
{
    public const string DataProtection = "Microsoft.AspNetCore.DataProtection";

    private const BindingFlags Declared = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
    private const int Scenario = 0;

    /// <summary>
    /// How long to wait for another thread's static constructor. If two wait for each other, this lets one continue, as the runtime does.
    /// </summary>
    private static readonly TimeSpan CycleTimeout = TimeSpan.FromMinutes(1);

    private readonly Dictionary<int, Copy> _copies = [];
    private readonly Dictionary<Thread, Copy> _loadedOnThread = [];
    private readonly Assembly _assembly = type.Assembly;
    private readonly Type _definition = type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    // Whether each process always gets its own statics. These libraries need that, because they keep the home folder and open files there.
    private readonly bool _isAlwaysOwn = type.Assembly.GetName().Name is DataProtection or "Microsoft.Data.Sqlite";
    private Copy? _loaded;

    private FieldInfo[] Fields => field ??= FindFields(perThread: false);

    private FieldInfo[] ThreadFields => field ??= FindFields(perThread: true);

    /// <summary>Null if the type was not rewritten.</summary>
    public static TypeStatics? Of(Type type) => !type.ContainsGenericParameters && type.GetMethod(StaticsRewriter.Initializer, Declared) is { } method
        ? new TypeStatics(type, method.CreateDelegate<Action>())
        : null;

    [Hook("System.Reflection.RtFieldInfo::GetValue", Before = true)]
    [Hook("System.Reflection.RtFieldInfo::SetValue", Before = true)]
    public static void Reflect(FieldInfo field)
    {
        if (Statics.Tests is not null && field is { IsStatic: true, DeclaringType: { } owner })
            Statics.Enter(owner.TypeHandle);
    }

    public void Enter()
    {
        // A finalizer or a native thread belongs to no process, and must not swap fields under the running one.
        if (!Scheduler.IsSimulatedThread && _loaded is not null)
            return;
        var process = Scheduler.IsSimulatedThread ? OwnerFor(Scheduler.Current) : Scenario;
        if (_loaded is { Initializing: null, Failure: null } && _loaded.Process == process && ThreadFields is [])
            return;
        if (!_copies.ContainsKey(process) && type.Name is not StaticsRewriter.ModuleType)
            Statics.EnterModule(_assembly);
        var copy = _copies.GetValueOrDefault(process) ?? Create(process);
        if (copy.Initializing is { } thread && thread != Thread.CurrentThread)
            Scheduler.Block(copy, CycleTimeout);
        Load(copy);
        if (copy.Failure is not null)
            throw new TypeInitializationException(type.FullName, copy.Failure);
    }

    /// <summary>Loads the calling process's values again. Unlike <see cref="Enter"/>, it neither blocks nor throws.</summary>
    public void Reload()
    {
        if (_copies.TryGetValue(OwnerFor(Scheduler.Current), out var copy))
            Load(copy);
    }

    /// <summary>Sets fields to saved values, or to their defaults, and returns the values that they had.</summary>
    private static object?[] Swap(FieldInfo[] fields, object?[]? values)
    {
        Hooks.Enable(false);
        var old = Array.ConvertAll(fields, each => each.GetValue(null));
        for (var i = 0; i < fields.Length; i++)
            fields[i].SetValue(null, values?[i]);
        Hooks.Enable(true);
        return old;
    }

    private FieldInfo[] FindFields(bool perThread) => Array.FindAll(type.GetFields(Declared), each =>
        !each.Attributes.HasFlag(FieldAttributes.HasFieldRVA) && each.IsDefined(typeof(ThreadStaticAttribute)) == perThread
        && each is { IsLiteral: false, IsInitOnly: false, FieldType: { IsPointer: false, IsFunctionPointer: false } });

    private int OwnerFor(SimulatedProcess process)
    {
        var isOwn = _isAlwaysOwn || (process.Machine.HasOwnStatics && (_assembly != Statics.Tests || _assembly == process.Machine.Program));
        return isOwn && !Statics.Shared.Contains(_definition) && !Statics.Shared.Contains(_assembly) ? process.Id : Scenario;
    }

    private Copy Create(int process)
    {
        var copy = _copies[process] = new Copy(process);
        Load(copy);
        // Run the real static constructor first. It holds a native lock, so it must finish before the initializer can block.
        RuntimeHelpers.RunClassConstructor(type.TypeHandle);
        try
        {
            initialize();
        }
        catch (Exception e)
        {
            copy.Failure = e;
        }

        copy.Initializing = null;
        if (Scheduler.IsSimulatedThread)
            Scheduler.Wake(copy);
        return copy;
    }

    private void Load(Copy copy)
    {
        var previous = _loaded;
        _loaded = copy;
        if (previous is not null && previous != copy)
            previous.Values = Swap(Fields, copy.Values);
        if (!Scheduler.IsSimulatedThread || ThreadFields is [])
            return;

        // Swap the thread-static fields too, because one pool thread runs the work of all processes.
        var thread = Thread.CurrentThread;
        if (_loadedOnThread.TryGetValue(thread, out previous) && previous != copy)
            previous.ThreadValues[thread] = Swap(ThreadFields, copy.ThreadValues.GetValueOrDefault(thread));
        _loadedOnThread[thread] = copy;
    }

    private sealed class Copy(int process)
    {
        public int Process => process;

        public object?[]? Values { get; set; }

        public Dictionary<Thread, object?[]> ThreadValues => field ??= [];

        public Thread? Initializing { get; set; } = Thread.CurrentThread;

        public Exception? Failure { get; set; }
    }
}
