using Mono.Cecil;
using Mono.Cecil.Cil;
using static ActorDist.Lab.Rewriting.HookWeaver;

namespace ActorDist.Lab.Rewriting.AkkaBindings;

/// <summary>
/// The places in Akka that call the hooks. Whatever holds a message for later remembers the cause when it is built, and the method that
/// passes the message on runs under that cause.
/// </summary>
internal static class HookSites
{
    private const string Cell = "Akka.Actor.ActorCell";
    private const string Envelope = "Akka.Actor.Envelope";

    public static void InCore(HookWeaver akka)
    {
        var configure = akka.Method("Akka.Actor.Internal.ActorSystemImpl", "ConfigureSettings");
        var config = (ParameterDefinition)Argument(configure, "Config").Operand;
        Prepend(
            configure,
            Argument(configure, "Config"),
            Argument(configure, "ActorSystemSetup"),
            akka.Call(Hook.Configure),
            Cast(config.ParameterType),
            Instruction.Create(OpCodes.Starg, config));

        // Every message to every kind of reference passes through this method.
        var tell = akka.Method("Akka.Actor.ActorRefBase", "Tell");
        akka.Scope(tell, Hook.Tell, This(), Argument(tell, "Object"));
        InCells(akka);
        InEnvelopes(akka);
        InTimers(akka);
        InShardingBuffers(akka);
    }

    public static void InRemote(HookWeaver remote)
    {
        var tag = remote.Tag("Akka.Remote.EndpointManager/Send", Hook.TagSend);
        var write = remote.Method("Akka.Remote.EndpointWriter", "WriteSend");
        var encode = CallIn(write, "ConstructMessage");
        var frame = ((MethodReference)encode.Operand).ReturnType;
        if (frame.Name is not "ByteString")
            throw new NotSupportedException("Its frames are not of the type ByteString.");

        InsertAfter(write, encode, Argument(write, "Send"), Load(tag), remote.Call(Hook.Depart), Cast(frame));
        var decode = remote.Method("Akka.Remote.Transport.AkkaPduProtobuffCodec", "DecodeMessage");
        remote.Notify(decode, Hook.Arrive, Argument(decode, "ByteString"));
    }

    /// <summary>The resequencer holds a write's reply until all earlier writes have finished.</summary>
    public static void InPersistence(HookWeaver persistence)
    {
        const string Journal = "Akka.Persistence.Journal.AsyncWriteJournal";
        var tag = persistence.Tag($"{Journal}/Desequenced", Hook.TagCause);
        var resequence = persistence.Method($"{Journal}/Resequencer", "Resequence");
        persistence.Scope(resequence, Hook.Resume, Argument(resequence, "Desequenced"), Load(tag), Null());
    }

    private static void InCells(HookWeaver akka)
    {
        akka.Tag(Cell, Hook.TagCell);
        akka.Scope(akka.Method(Cell, "Create"), Hook.Create, This(), Null());

        // A dispatcher's thread or task may have inherited the cause of the request that started it.
        akka.Scope(akka.Method(Cell, "SystemInvoke"), Hook.Resume, Null(), Null());
        akka.Notify(akka.Method(Cell, "FinishRecreate"), Hook.Restart, This());
        var fail = akka.Method(Cell, "HandleInvokeFailure");
        akka.Notify(fail, Hook.Fail, Argument(fail, "Exception"));
        akka.Notify(akka.Method("Akka.Actor.ActorBase", "Unhandled"), Hook.Unhandled, Null());
    }

    /// <summary>An envelope is a struct and cannot grow, so its message field holds the cause too.</summary>
    private static void InEnvelopes(HookWeaver akka)
    {
        var content = akka.Field(Envelope, "<Message>k__BackingField", "Object");
        content.IsAssembly = true;
        foreach (var constructor in akka.Constructors(Envelope))
            BeforeReturn(constructor, () => [This(), This(), Load(content), Null(), akka.Call(Hook.Pack), Store(content)]);
        BeforeReturn(akka.Method(Envelope, "get_Message"), () => [Null(), akka.Call(Hook.Unpack)]);

        var invoke = akka.Method(Cell, "Invoke");
        akka.Scope(invoke, Hook.Handle, Argument(invoke, "Envelope"), Load(content), This());
        var discard = akka.Method("Akka.Actor.DeadLetterMessageQueue", "Enqueue");
        akka.Scope(discard, Hook.Resume, Argument(discard, "Envelope"), Load(content), Null());

        // A top-level actor queues its first messages, and sends them again when it has started.
        var start = akka.Method("Akka.Actor.UnstartedCell", "ReplaceWith");
        var read = CallIn(start, "get_Message");
        read.OpCode = OpCodes.Ldfld;
        read.Operand = content;
        InsertAfter(start, read, Null(), akka.Call(Hook.UnpackAndResume));
        akka.Scope(start, Hook.Resume, Null(), Null());
    }

    private static void InTimers(HookWeaver akka)
    {
        const string Scheduler = "Akka.Actor.HashedWheelTimerScheduler";
        var tag = akka.Tag($"{Scheduler}/ScheduledTell", Hook.TagCause);
        akka.Scope(akka.Method($"{Scheduler}/ScheduledTell", "Run"), Hook.Resume, This(), Load(tag), Null());

        // A repeating timer outlives the request that started it.
        akka.Scope(akka.Method(Scheduler, "InternalScheduleTellRepeatedly"), Hook.Resume, Null(), Null());
    }

    private static void InShardingBuffers(HookWeaver akka)
    {
        const string Buffer = "Akka.Util.MessageBuffer";
        var list = akka.Field(Buffer, "_buffer", "LinkedList`1");
        if (!list.FieldType.FullName.EndsWith("<System.ValueTuple`2<System.Object,Akka.Actor.IActorRef>>", StringComparison.Ordinal))
            throw new NotSupportedException("Its message buffers have entries of an unknown type.");

        var append = akka.Method(Buffer, "Append");
        BeforeReturn(append, () => [This(), Load(list), Null(), akka.Call(Hook.Buffer), Instruction.Create(OpCodes.Pop)]);
        var enumerate = akka.Method(Buffer, "GetEnumerator");
        BeforeReturn(enumerate, () => [This(), Load(list), akka.Call(Hook.Replay), Cast(enumerate.ReturnType)]);
    }

    private static Instruction Cast(TypeReference type) => Instruction.Create(OpCodes.Castclass, type);

    private static Instruction Store(FieldDefinition field) => Instruction.Create(OpCodes.Stfld, field);
}
