"""Serves real Keystone or real Nova on loopback, from unpacked Debian 12 packages.

    /usr/bin/python3 services.py keystone|nova PACKAGES FOLDER KEYSTONE_PORT NOVA_PORT

Nova's API, conductor, scheduler, Placement and two cells share one process. Only the hypervisor, Glance and Neutron are stand-ins, from
Nova's own tests. POST /cell/down and /cell/up switch the second cell.
"""
import importlib
import os
import site
import sys

SERVICE, PACKAGES, FOLDER, KEYSTONE_PORT, NOVA_PORT = sys.argv[1:]
HOST = "127.0.0.1"
KEYSTONE = f"http://{HOST}:{KEYSTONE_PORT}/v3"


def stay_on_loopback():
    """The libraries otherwise look up this machine's name and outward address for their default settings."""
    import socket
    from oslo_utils import netutils

    def refuse_other_hosts(event, arguments):
        if event in ("socket.connect", "socket.sendto") and arguments[1][0] != HOST:
            raise PermissionError(f"{arguments[1]} is not on loopback")

    socket.getfqdn = lambda name="": "localhost"
    netutils.get_my_ipv4 = lambda: HOST
    sys.addaudithook(refuse_other_hosts)


def serve_keystone():
    import base64
    import multiprocessing
    import sqlite3
    from pathlib import Path
    from wsgiref import simple_server

    keys, config = Path(FOLDER, "keys"), Path(FOLDER, "keystone.conf")
    keys.mkdir(0o700)
    for name in "01":
        (keys / name).write_bytes(base64.urlsafe_b64encode(os.urandom(32)))
    config.write_text(
        f"[database]\nconnection=sqlite:///{FOLDER}/keystone.db\nsqlite_synchronous=false\n[identity]\npassword_hash_rounds=4\n"
        + "".join(f"[{section}]\nkey_repository={keys}\n" for section in ("fernet_tokens", "fernet_receipts", "credential")))
    os.environ["OS_KEYSTONE_CONFIG_FILES"] = str(config)

    def manage(words):
        sys.argv[1:] = ["--config-file", str(config), *words.split()]
        importlib.import_module("keystone.cmd.manage").main()

    # Keystone can be configured only once in a process.
    for words in ("db_sync", f"bootstrap --bootstrap-password test --bootstrap-region-id RegionOne --bootstrap-public-url {KEYSTONE}"):
        step = multiprocessing.Process(target=manage, args=(words,))
        step.start()
        step.join()
        if step.exitcode != 0:
            sys.exit(f"keystone-manage {words} failed")

    # Keystone leaves read transactions open, which would block writes in SQLite's default mode.
    sqlite3.connect(f"{FOLDER}/keystone.db").execute("PRAGMA journal_mode=WAL").connection.close()

    from keystone.server import wsgi
    simple_server.WSGIServer.request_queue_size = 64
    simple_server.make_server(HOST, int(KEYSTONE_PORT), wsgi.initialize_public_application()).serve_forever()


def start_cells():
    import fixtures
    from nova import test
    from nova.tests import fixtures as stand_ins
    from nova.tests.functional.fixtures import PlacementFixture

    # Keep the default policy, and drop the checks that only concern tests of Nova itself.
    stand_ins.PolicyFixture = stand_ins.GenericPoisonFixture = stand_ins.SysFsPoisonFixture = stand_ins.StandardLogging = fixtures.Fixture

    class Cloud(test.TestCase):
        NUMBER_OF_CELLS, REQUIRES_LOCKING = 2, True

    cloud = Cloud("setUp")
    cloud.setUp()
    cloud.flags(compute_driver="fake.FakeDriver", service_down_time=86400, report_interval=0, allow_resize_to_same_host=True)
    cloud.flags(notification_format="unversioned", group="notifications")
    cloud.flags(instances=-1, cores=-1, ram=-1, group="quota")
    # A small group then needs several pages.
    cloud.flags(max_limit=5, group="api")
    for fixture in (stand_ins.GlanceFixture(cloud), stand_ins.NeutronFixture(cloud), PlacementFixture()):
        cloud.useFixture(fixture)
    for name in ("conductor", "scheduler"):
        cloud.start_service(name)
    for number in "12":
        cloud.start_service("compute", host=f"host{number}", cell_name=f"cell{number}")
    return stand_ins.DownCellFixture([cloud.cell_mappings["cell2"]])


def serve_nova():
    import logging
    import warnings
    import eventlet.wsgi
    importlib.import_module("nova.objects").register_all()
    from keystonemiddleware import auth_token
    from nova.api import auth, openstack
    from nova.api.openstack import compute, urlmap

    outage = start_cells()
    warnings.simplefilter("ignore")
    logging.basicConfig(level=logging.ERROR, force=True)
    logging.disable(logging.WARNING)

    def switch_cell(request, respond):
        {"/down": outage.setUp, "/up": outage.cleanUp}[request["PATH_INFO"]]()
        respond("204 No Content", [])
        return []

    routes = urlmap.URLMap()
    routes["/cell"] = switch_cell
    routes["/v2.1"] = openstack.FaultWrapper(auth_token.AuthProtocol(auth.NovaKeystoneContext(compute.APIRouterV21()), dict(
        www_authenticate_uri=KEYSTONE, auth_url=KEYSTONE, auth_type="password", username="admin", password="test", project_name="admin",
        user_domain_id="default", project_domain_id="default", interface="public", token_cache_time="10", service_type="compute")))
    eventlet.wsgi.server(eventlet.listen((HOST, int(NOVA_PORT))), routes, log_output=False)


del sys.argv[1:]
sys.stdout = sys.stderr = open(f"{FOLDER}/{SERVICE}.log", "a", buffering=1)
sys.path.insert(0, f"{PACKAGES}/usr/lib/python3/dist-packages")
site.addsitedir(sys.path[0])
if SERVICE == "nova":
    # Nova's green threads must replace the standard library's before anything else loads.
    importlib.import_module("nova.monkey_patch")
stay_on_loopback()
{"keystone": serve_keystone, "nova": serve_nova}[SERVICE]()
