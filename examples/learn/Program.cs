using Learn;

// The first word after -- on the command line says which exercise this node does.
var node = new Node();
Action<Node>? exercise = args.FirstOrDefault() switch
{
    "echo" => Echo.Do,
    "unique-ids" => UniqueIds.Do,
    "broadcast" => Broadcast.Do,
    "counter" => Counter.Do,
    "log" => Log.Do,
    "register" => Register.Do,
    "transactions" => Transactions.Do,
    _ => null,
};
if (exercise is null)
{
    Console.Error.WriteLine("Name the exercise after --: echo, unique-ids, broadcast, counter, log, register or transactions.");
    return 2;
}

exercise(node);
node.Run();
return 0;
