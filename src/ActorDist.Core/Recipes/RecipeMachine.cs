using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Recipes;

/// <summary>
/// The base of all recipes: a deterministic state machine in one register. It has no clock. The node that observes an expired lease
/// proposes <see cref="RecipeOperation.Evict"/> (see <see cref="Sessions.SessionMachine"/>). Fencing tokens and epochs are register
/// versions, so they rise with each grant, even across a deletion.
/// </summary>
/// <param name="kind">The key prefix.</param>
/// <param name="operations">The operations that it serves beside <see cref="RecipeOperation.Get"/>.</param>
/// <typeparam name="TState">The state in the register.</typeparam>
internal abstract class RecipeMachine<TState>(string kind, params RecipeOperation[] operations) : IStateMachine
    where TState : class, IRecipeState<TState>, new()
{
    private const byte Format = 1;

    /// <inheritdoc/>
    public string Kind => kind;

    /// <summary>Decodes a register's content. An absent register gives an empty state.</summary>
    /// <exception cref="FormatException">The bytes are not a state of this kind.</exception>
    public static TState StateOf(ReadOnlyMemory<byte> content)
    {
        if (content.IsEmpty)
            return new TState();
        return content.Span[0] == Format
            ? TState.Decode(content[1..])
            : throw new FormatException($"state format {content.Span[0]} is not known; this node reads format {Format}");
    }

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        var command = RecipeCommand.Decode(body.ToArray());
        if (command.Operation == RecipeOperation.Get)
            return true;
        if (!operations.Contains(command.Operation))
            throw new FormatException($"kind '{kind}' has no operation {command.Operation.ToString().ToLowerInvariant()}");
        Check(command);
        return false;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var command = RecipeCommand.Decode(body);
        if (command.Operation == RecipeOperation.Get)
        {
            var status = current.Exists ? RecipeStatus.Ok : RecipeStatus.NotFound;
            return Transition.Unchanged(new RecipeReply(status) { Data = current.Content }.Encode());
        }

        var state = StateOf(current.Exists ? current.Content : default);
        var (reply, isChanged) = Change(state, command, current.Version + 1);
        if (!isChanged || state.IsEmpty && !current.Exists)
            return Transition.Unchanged(reply.Encode());
        if (state.IsEmpty)
            return Transition.Deleted(reply.Encode());
        var content = ContentOf(state);
        var reserve = content.Length > current.Content.Length ? ReserveAfter(command.Operation, state) : 0;
        return content.Length + reserve <= RegisterState.MaxContentBytes
            ? Transition.Changed(content, reply.Encode()) with { Sequels = SequelsOf(state, current.Version + 1) }
            : Transition.Unchanged(new RecipeReply(RecipeStatus.Full) { Number = RegisterState.MaxContentBytes }.Encode());
    }

    /// <inheritdoc/>
    public virtual bool MayStartTokens(in Snapshot current, ReadOnlyMemory<byte> body) => false;

    /// <summary>Validates a command, independently of the state.</summary>
    /// <exception cref="FormatException">The command is invalid.</exception>
    protected abstract void Check(RecipeCommand command);

    /// <summary>Applies a command to the state.</summary>
    /// <param name="state">Modified in place. It is discarded unless the result reports a change.</param>
    /// <param name="command">A command that passed <see cref="Check"/>.</param>
    /// <param name="version">The register's next version, used as the token of any new grant.</param>
    /// <returns>The reply, and whether the state changed.</returns>
    protected abstract (RecipeReply Reply, bool IsChanged) Change(TState state, RecipeCommand command, long version);

    /// <summary>The <see cref="Transition.Sequels"/> of the change that made a state and its version.</summary>
    private protected virtual int? SequelsOf(TState state, long version) => null;

    /// <summary>
    /// Bytes that an operation must leave free. Draining a recipe can make its state grow, for example when waiters get their tokens,
    /// so operations that add entries reserve the space for it.
    /// </summary>
    private protected virtual int ReserveAfter(RecipeOperation operation, TState state) => 0;

    private protected static byte[] ContentOf(TState state) => RecipeEncoding.Encode(state, static (TState value, ref SpanWriter writer) =>
    {
        writer.Byte(Format);
        value.Write(ref writer);
    });

    /// <summary>Validates a command's session and name.</summary>
    protected static void CheckContender(RecipeCommand command, bool isNamed = false)
    {
        _ = SessionId.Parse(command.Session);
        RecipeEncoding.CheckName("the name", command.Name, mayBeEmpty: !isNamed);
    }

    /// <summary>Throws if a value is out of range.</summary>
    protected static void CheckRange(string field, long value, long minimum, long maximum)
    {
        if (value < minimum || value > maximum)
            throw new FormatException($"{field} must be from {minimum} to {maximum}; it is {value}");
    }

    /// <summary>Builds the result of a command that changed nothing.</summary>
    protected static (RecipeReply Reply, bool IsChanged) Unchanged(RecipeStatus status, long token = 0, long number = 0) =>
        (new RecipeReply(status) { Token = token, Number = number }, false);

    /// <summary>Builds the result of a command that changed the state.</summary>
    protected static (RecipeReply Reply, bool IsChanged) Changed(RecipeStatus status, long token = 0, long number = 0) =>
        (new RecipeReply(status) { Token = token, Number = number }, true);
}
