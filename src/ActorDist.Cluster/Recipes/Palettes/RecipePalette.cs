using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers.Idempotency;
using Akka.Actor;

namespace ActorDist.Cluster.Recipes.Palettes;

/// <summary>The <c>recipe</c> palette, which uses locks, queues and the other recipes from the command line.</summary>
internal sealed class RecipePalette(IRecipes recipes, RecipeSettings settings) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>recipe</c>.</summary>
    public static CommandPalette Definition { get; } = new(
        "recipe", "locks, elections, barriers, queues and partitions, held under sessions with leases",
    [
        Command("session open", "opens a session; it must be renewed within its lease", Lease, Owner),
        Command("session renew", "renews a session once", Session),
        Command("session keep", "renews a session until Ctrl+C", isStreaming: true, Session),
        Command("session close", "ends a session and releases everything that it holds", Session),
        .. Granting("lock", "the lock", Reentrant, GeneratedId),
        Command("rwlock read", "asks to read", isStreaming: true, Key, MaySession, Name, Wait, For, Lease),
        Command("rwlock write", "asks to write", isStreaming: true, Key, MaySession, Name, Wait, For, Lease),
        Command("rwlock release", "releases the lock", Key, Session, Name, MayToken),
        Command("rwlock show", "shows the readers, the writer and the waiters", Key),
        .. Granting("semaphore", "permits", Limit, Permits),
        .. Granting("election", "to lead", Value),
        Command("election proclaim", "publishes a new value as the leader", Key, Session, Name, MayToken, Value),
        Command("group join", "joins a group", Key, MaySession, Member, Value, Lease),
        Command("group leave", "leaves a group", Key, Session, Member),
        Command("group show", "the members", Key),
        Command("barrier raise", "raises the barrier; callers wait until it is lifted", Key),
        Command("barrier lift", "lets all pass", Key),
        Command("barrier wait", "waits until the barrier is lifted", isStreaming: true, Key, For),
        Command("double-barrier enter", "enters, and waits until the required number of members have entered", isStreaming: true, Key, MaySession, Member, Count, For, Lease),
        Command("double-barrier leave", "waits until all have left", isStreaming: true, Key, Session, Member, For),
        Command("double-barrier show", "who is in", Key),
        Command("counter add", "adds to a counter", Key, Delta, GeneratedId),
        Command("counter set", "sets a counter", Key, Number, Id),
        Command("counter show", "the value", Key),
        Command("queue put", "appends an item", Key, Item, GeneratedId),
        Command(
            "queue take", "takes the first item, at most once: it is gone if the taker dies", isStreaming: true,
            Key, Wait, For, GeneratedId),
        Command("queue show", "the items", Key),
        Command("work-queue put", "appends an item", Key, Item, Deliveries, GeneratedId),
        Command(
            "work-queue take", "leases the first item; it is delivered again unless it is acknowledged", isStreaming: true,
            Key, MaySession, Wait, For, Lease, GeneratedId),
        Command("work-queue ack", "acknowledges an item and removes it", Key, Token),
        Command("work-queue reject", "returns an item for redelivery, or makes it a dead letter at its delivery limit", Key, Token),
        Command("work-queue requeue", "moves a dead letter to the end of the queue", Key, Letter),
        Command("work-queue drop", "deletes a dead letter", Key, Letter),
        Command("work-queue show", "the items and dead letters", Key),
        Command(
            "partition", "joins the partition of a set and shows what this member owns until Ctrl+C", isStreaming: true,
            Set, PartitionKey, PartitionMember, Lease),
        Command("partition show", "members, owners and epochs", Key),
        Command("fenced put", "writes to a resource that refuses a token below the highest it has seen", Key, Token, Item),
        Command("fenced show", "the value and the highest token", Key),
        Command("watch", "shows a key now, and after its changes until Ctrl+C", isStreaming: true, Watched, After),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new RecipeCommands(recipes, settings));

    private static IEnumerable<CommandDefinition> Granting(string kind, string what, params Action<ArgumentDefinitionBuilder>[] more) =>
    [
        Command($"{kind} acquire", $"asks for {what}".Replace("for to", "to", StringComparison.Ordinal), isStreaming: true,
            [Key, MaySession, Name, Wait, For, Lease, .. more]),
        Command($"{kind} release", "releases the grant, or leaves the queue", Key, Session, Name, MayToken, GeneratedId),
        Command($"{kind} show", "shows the holders, and the waiters in order", Key),
    ];

    private static CommandDefinition Command(string name, string description, params Action<ArgumentDefinitionBuilder>[] arguments) =>
        Command(name, description, isStreaming: false, arguments);

    private static CommandDefinition Command(
        string name, string description, bool isStreaming, params Action<ArgumentDefinitionBuilder>[] arguments)
    {
        var builder = new CommandDefinitionBuilder().WithName(name).WithDescription(description);
        foreach (var argument in arguments)
            builder.WithArgument(argument);
        return (isStreaming ? builder.IsStreaming() : builder).Build();
    }

    private static void Key(ArgumentDefinitionBuilder b) =>
        b.WithName("key").WithDescription("its name").WithSwitch("-k").WithSwitch("--key").IsMandatory(true);

    private static void PartitionKey(ArgumentDefinitionBuilder b) =>
        b.WithName("key").WithDescription("the partition's name").WithSwitch("-k").WithSwitch("--key").WithDefaultValue("default");

    private static void Watched(ArgumentDefinitionBuilder b) => b.WithName("key").WithDescription("kind/name")
        .WithSwitch("-k").WithSwitch("--key").IsMandatory(true).WithDefaultValues("lock/deploy", "register/color");

    private static void After(ArgumentDefinitionBuilder b) => b.WithName("after")
        .WithDescription("shows only versions above this one, to resume an earlier watch").WithSwitch("-a").WithSwitch("--after");

    private static void Session(ArgumentDefinitionBuilder b) =>
        b.WithName("session").WithDescription("the session").WithSwitch("-s").WithSwitch("--session").IsMandatory(true).WithDefaultValue("n1-1-1.1");

    private static void MaySession(ArgumentDefinitionBuilder b) => b.WithName("session")
        .WithDescription("the session; without it one is opened and shown").WithSwitch("-s").WithSwitch("--session");

    private static void Name(ArgumentDefinitionBuilder b) => b.WithName("name")
        .WithDescription("the contender's name, if several share the session").WithSwitch("-n").WithSwitch("--name");

    private static void Member(ArgumentDefinitionBuilder b) => b.WithName("name")
        .WithDescription("the member's unique name").WithSwitch("-n").WithSwitch("--name").IsMandatory(true);

    private static void PartitionMember(ArgumentDefinitionBuilder b) => b.WithName("name")
        .WithDescription("the member's unique name; defaults to the session ID").WithSwitch("-n").WithSwitch("--name");

    private static void Set(ArgumentDefinitionBuilder b) => b.WithName("set")
        .WithDescription("the items, the same for all members").WithSwitch("-s").WithSwitch("--set").WithDefaultValues("1,2,3,4,5")
        .IsMandatory(true);

    private static void Wait(ArgumentDefinitionBuilder b) =>
        b.WithName("wait").WithDescription("waits until it succeeds; Ctrl+C cancels the wait").WithSwitch("-w").WithSwitch("--wait").IsFlag();

    private static void For(ArgumentDefinitionBuilder b) =>
        b.WithName("for").WithDescription("the longest time to wait").WithSwitch("-f").WithSwitch("--for").WithDefaultValues("1m", "10s");

    private static void Lease(ArgumentDefinitionBuilder b) => b.WithName("lease")
        .WithDescription("the lease of a new session: how long it lives without renewal").WithSwitch("-l").WithSwitch("--lease");

    private static void Owner(ArgumentDefinitionBuilder b) =>
        b.WithName("owner").WithDescription("a description of the session's owner").WithSwitch("-o").WithSwitch("--owner");

    private static void Reentrant(ArgumentDefinitionBuilder b) => b.WithName("reentrant")
        .WithDescription("lets the holder acquire it again").WithSwitch("-r").WithSwitch("--reentrant").IsFlag();

    private static void Limit(ArgumentDefinitionBuilder b) => b.WithName("limit")
        .WithDescription("the total number of permits; all clients must pass the same").WithSwitch("-m").WithSwitch("--limit").IsMandatory(true).WithDefaultValue("3");

    private static void Permits(ArgumentDefinitionBuilder b) =>
        b.WithName("permits").WithDescription("the number of permits to acquire").WithSwitch("-c").WithSwitch("--permits").WithDefaultValue("1");

    private static void Count(ArgumentDefinitionBuilder b) =>
        b.WithName("count").WithDescription("the number of members that must enter").WithSwitch("-c").WithSwitch("--count").IsMandatory(true).WithDefaultValue("2");

    private static void Value(ArgumentDefinitionBuilder b) =>
        b.WithName("value").WithDescription("a value to publish, such as an address").WithSwitch("-v").WithSwitch("--value");

    private static void Item(ArgumentDefinitionBuilder b) =>
        b.WithName("value").WithDescription("text").WithSwitch("-v").WithSwitch("--value").IsMandatory(true);

    private static void Token(ArgumentDefinitionBuilder b) =>
        b.WithName("token").WithDescription("the fencing token that the grant or the delivery came with").WithSwitch("-t").WithSwitch("--token")
            .IsMandatory(true).WithDefaultValue("1");

    private static void MayToken(ArgumentDefinitionBuilder b) =>
        b.WithName("token").WithDescription("only the grant with this token").WithSwitch("-t").WithSwitch("--token").WithDefaultValue("0");

    private static void Delta(ArgumentDefinitionBuilder b) =>
        b.WithName("number").WithDescription("the amount to add, negative to subtract").WithSwitch("-d").WithSwitch("--delta").WithDefaultValue("1");

    private static void Number(ArgumentDefinitionBuilder b) =>
        b.WithName("number").WithDescription("the value").WithSwitch("-v").WithSwitch("--value").IsMandatory(true).WithDefaultValue("5");

    private static void Deliveries(ArgumentDefinitionBuilder b) => b.WithName("deliveries")
        .WithDescription("deliveries after which it is a dead letter").WithSwitch("-d").WithSwitch("--deliveries").WithDefaultValue("5");

    private static void Letter(ArgumentDefinitionBuilder b) =>
        b.WithName("number").WithDescription("the item's id").WithSwitch("-i").WithSwitch("--item").IsMandatory(true).WithDefaultValue("1");

    private static void Id(ArgumentDefinitionBuilder b) => b.WithName("id")
        .WithDescription($"an idempotency key: {IdempotencySettings.Promise}").WithSwitch("-i").WithSwitch("--id");

    private static void GeneratedId(ArgumentDefinitionBuilder argument)
    {
        Id(argument);
        argument.IsGeneratedKey();
    }
}
