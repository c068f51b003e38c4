using System.Reflection;
using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>
/// Keeps code in its process when processes share objects. If a node completes a task that a test awaits, the rest of the test must not
/// die with the node. The execution context therefore carries the process, and a continuation runs in the process that awaited.
/// </summary>
internal static class Ownership
{
    private static readonly AsyncLocal<SimulatedProcess?> Carried = new();
    private static readonly Dictionary<nint, FieldInfo[]> StateFields = [];
    private static readonly Type Combinator = Type.GetType("System.Threading.Tasks.CompletionActionInvoker", throwOnError: true)!;
    private static Func<object, SimulatedProcess?>? Rule;
    private static SimulatedProcess? Scenario;

    /// <summary>The process that the calling code's execution context names.</summary>
    public static SimulatedProcess? Current => Rule is null ? null : Carried.Value;

    /// <summary>Turns tracking on, in the scenario's first step. Without it, work belongs to the process that queued it.</summary>
    /// <param name="rule">Names the process of work items that carry no execution context, or returns null.</param>
    public static void Track(Func<object, SimulatedProcess?> rule) => (Rule, Carried.Value) = (rule, Scenario = Scheduler.Current);

    public static void BeginStep(Thread thread, SimulatedProcess process)
    {
        if (Rule is null || (ContextOf(thread) ??= process.Context) is not null)
            return;
        Carried.Value = process;
        process.Context = ContextOf(thread);
    }

    public static void EndStep(Thread thread) => ContextOf(thread) = null;

    /// <summary>The process that runs a thread pool work item.</summary>
    public static SimulatedProcess Of(object work) => (Rule is null ? null : Rule(work) ?? OfContinuation(work)) ?? Scheduler.Current;

    /// <summary>Applies the rule to a work item that a custom task scheduler gets as the state of a task.</summary>
    [Hook("System.Threading.Tasks.Task::ScheduleAndStart", Before = true)]
    public static void Adopt(Task task)
    {
        if (Rule is not null && task.AsyncState is { } work && Rule(work) is { } owner)
            Capture(task, owner.Context);
    }

    /// <summary>Resumes an async method. It runs inline only within its process, because another process may be paused or dead.</summary>
    [Hook("System.Threading.Tasks.AwaitTaskContinuation::RunOrScheduleAction(IAsyncStateMachineBox,Boolean)")]
    public static void Resume(object method, bool allowInlining)
    {
        if (!allowInlining || !MayInlineHere(null) || Of(method) != Scheduler.Current)
        {
            ThreadHooks.Enqueue(queue: null, method);
            return;
        }

        ref var current = ref CurrentTask(null);
        var outer = current;
        current = null;
        Scheduler.RunWorkItem(method, poolThread: null);
        current = outer;
    }

    private static SimulatedProcess? OfContinuation(object work)
    {
        if (work is Task task)
            return OfTask(task);
        // WhenAll, WhenAny and WaitAsync do not record their caller. Run their completions in the scenario's process, which is never
        // killed.
        if (work.GetType() == Combinator)
            return Scenario;
        foreach (var field in FieldsOf(work.GetType()))
        {
            var state = field.GetValue(work);
            if (((state as Delegate)?.Target ?? state) is Task awaiter)
                return OfTask(awaiter);
        }

        return null;
    }

    /// <summary>The fields in which a wrapper, such as a channel's waiter, may keep the task of the awaiting method.</summary>
    private static FieldInfo[] FieldsOf(Type type) => StateFields.TryGetValue(type.TypeHandle.Value, out var fields)
        ? fields
        : StateFields[type.TypeHandle.Value] =
        [
            .. type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
                .Where(field => field.FieldType == typeof(object) || field.FieldType == typeof(Action)),
            .. type.BaseType is { } parent ? FieldsOf(parent) : [],
        ];

    private static SimulatedProcess? OfTask(Task task)
    {
        ref var context = ref ContextOf(Thread.CurrentThread);
        var own = context;
        // Switch to the task's execution context to read its process. An async method's task keeps that context in its state field.
        context = StateOf(task) as ExecutionContext ?? CapturedBy(task);
        var process = context is null || IsEmpty(context) ? null : Carried.Value;
        context = own;
        return process;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_executionContext")]
    private static extern ref ExecutionContext? ContextOf(Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_IsDefault")]
    private static extern bool IsEmpty(ExecutionContext context);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_stateObject")]
    private static extern ref object? StateOf(Task task);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_CapturedContext")]
    private static extern ExecutionContext? CapturedBy(Task task);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_CapturedContext")]
    private static extern void Capture(Task task, ExecutionContext? context);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "t_currentTask")]
    private static extern ref Task? CurrentTask(Task? type);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "get_IsValidLocationForInlining")]
    private static extern bool MayInlineHere(
        [UnsafeAccessorType("System.Threading.Tasks.AwaitTaskContinuation, System.Private.CoreLib")] object? type);
}
