"""What the image of orders contains, how it is rebuilt, and how its container behaves."""

import posixpath
import re

import pytest

ORDERS = "http://orders:8001/orders"
KEYS = {"the live key": "live-7f3a9c51", "the staging key": "staging-2b8e40d6"}
CODE = ["orders/main.py", "orders/data/prices.json"]

OWN_ENVIRONMENT = r"venv|--target|--prefix"


@pytest.mark.points(1)
def test_works(lab):
    """The image builds, has its packages, and takes orders"""
    lab.hint("Type `docker build -t orders ./orders` in the terminal to see the same error.")
    image = lab.image("orders")
    lab.hint("Install the packages with `RUN pip install -r requirements.txt`, in the last stage or in one that it copies them from.")
    assert any(layer.has_packages for layer in image.layers), "no layer of the image has Python packages, expected those of requirements.txt"
    lab.hint("Add the `bin` folder of the packages to `PATH` with `ENV`, and copy that folder too if it is in another stage.")
    assert finds_server(image), f"Docker would not find `{image.command[0]}` in the PATH of the image, expected it there"
    lab.hint("Start uvicorn from the Dockerfile's `CMD`, and leave compose.yaml as it was. A production server will have only the image.")
    started = lab.events("process.start", process="orders")[0].command
    assert words(started) == words(" ".join(image.command)), f"orders was started with `{started}`, expected the image's own command"
    lab.hint("`--reload` is for development: it watches your files, and runs the server in a second process.")
    assert not {"--reload", "dev"} & set(words(started)), f"the image starts `{started}`, expected a production server"
    lab.hint("uvicorn has to listen on `--host 0.0.0.0 --port 8001`.")
    response = lab.post(ORDERS, json={"item": "teapot"})
    assert response.status == 201, f"POST /orders got {response.summary}, expected 201"


@pytest.mark.points(3)
def test_cache(lab):
    """Packages are installed again if requirements.txt changes, and only then"""
    image = lab.image("orders")
    lab.hint("Copy only requirements.txt before `pip install`, and everything else after it.")
    for path in CODE:
        rebuilt = lab.image("orders", files={path: "changed"}).rebuilt_since(image)
        again = [step for step in rebuilt if step.installs or re.search(r"pip3? (wheel|download)", step.title)]
        assert not again, f"after a change to {path}, line {again[0].line} ran again (`{again[0].title}`), expected it to be cached"
    lab.hint("Install from the file, with `pip install -r requirements.txt`, so that the image follows it.")
    rebuilt = lab.image("orders", files={"orders/requirements.txt": "redis"}).rebuilt_since(image)
    follows = any(step.installs for step in rebuilt) and any("requirements" in step.title or "<<" in step.title for step in rebuilt if " RUN " in step.title)
    assert follows, "after a change to requirements.txt, no step installed its packages, expected one"


@pytest.mark.points(3)
def test_no_secrets(lab):
    """No key is in any layer of the image, or in its history"""
    image = lab.image("orders")
    for name, key in KEYS.items():
        lab.hint("The history records every instruction, with the values of `ENV` and `ARG`. Remove the key: Compose supplies it at the start.")
        for layer in image.layers:
            assert key not in layer.created_by, f"the image's history shows {name} in `{layer.created_by}`, expected no key"
        for layer in image.layers:
            for path, text in layer.files.items():
                lab.hint(advice(image, path))
                assert key not in text, f"the layer of line {layer.line} has {name} in {path}, expected no key in any layer"


@pytest.mark.points(1)
def test_not_root(lab):
    """The server runs as an ordinary user, who can reach its code and packages"""
    image = lab.image("orders")
    lab.hint("Creating a user is not enough: switch to it with `USER`. The last `USER` of the last stage counts.")
    assert not is_root(image.user), "the container runs as root, expected an ordinary user"
    lab.hint("Only root may enter /root. Keep the code readable, in a folder such as /app, and do not install with `--user` as root.")
    places = [image.cwd, *image.files, *image.environment.get("PATH", "").split(":"), *image.command]
    hidden = [place for place in places if re.match(r"/root(/|$)", place)]
    hidden += [f"the files of line {one.line}" for one in image.steps if re.search(r"--chmod=0?[0-7]00\b", one.title) and "--chown" not in one.title]
    hidden += ["/root/.local" for layer in image.layers if layer.has_packages and is_root(layer.user) and re.search(r"install.* --user\b", layer.created_by)]
    assert not hidden, f"the user {image.user} cannot read {hidden[0]}, expected access to the code and the packages"
    lab.hint("Without root's rights, pip installs into the user's home folder, where the command is not found. Move `USER` below `pip install`.")
    history = " ".join(layer.created_by for layer in image.layers)
    has_home = re.search(r"useradd.* (-[a-z]*m\b|--create-home)|adduser", history) and "--no-create-home" not in history
    is_found = ".local/bin" in " ".join([image.environment.get("PATH", ""), *image.command]) or "-m" in words(" ".join(image.command))
    for layer in image.layers:
        if layer.has_packages and layer.created_by.startswith("RUN") and not is_root(layer.user):
            works = re.search(OWN_ENVIRONMENT, history) or (has_home and is_found)
            assert works, f"line {layer.line} installs the packages as {layer.user}, so Docker could not start uvicorn, expected root to install them"


@pytest.mark.points(2)
def test_stop(lab):
    """When it is stopped, orders finishes the order in flight, and exits"""
    lab.hint("Leave `STOPSIGNAL` out: uvicorn shuts down gracefully on SIGTERM and SIGINT only.")
    signal = lab.image("orders").stop_signal
    assert signal.upper().removeprefix("SIG") in ("TERM", "INT", "15", "2"), f"the image is stopped with {signal}, expected SIGTERM"
    # The check cannot wait and stop the service at once, so it hangs up. The log says whether the order was finished.
    lab.post(ORDERS, json={"item": "kettle"}, timeout=0.2)
    lab.hint("First make the check pass in which orders takes an order.")
    assert "charged 60" in lab.logs("payments"), "a customer ordered a kettle, and payments charged nothing, expected a charge"
    start = lab.now
    lab.stop("orders")
    took = lab.now - start
    lab.hint("A shell is process 1, and passes on no signal. Use the exec form: a JSON list in double quotes, without `sh -c`.")
    assert took < 6, f"orders ignored SIGTERM and ended after {took:.0f} s, expected it to exit as soon as its 4 s order was finished"
    lab.hint("uvicorn must get the signal itself, and time to finish. Look for a shell around it, or a short `--timeout-graceful-shutdown`.")
    confirmed = "confirmed an order for one kettle" in lab.logs("orders")
    assert confirmed, f"orders ended {took:.1f} s after SIGTERM; a customer had been charged for a kettle, but got no confirmation, expected one"


def finds_server(image):
    """The lab has uvicorn wherever an image puts it, but Docker looks in PATH."""
    if image.command[:1] not in (["uvicorn"], ["fastapi"]):
        return True
    path = image.environment.get("PATH", "/usr/local/bin").split(":")
    for layer in image.layers:
        if not layer.has_packages:
            continue
        if layer.created_by.startswith("RUN"):
            own = re.search(r"(/\S+)/bin/(pip|activate)", layer.created_by)
            folder = own[1] if own else "/"
        else:
            folder = posixpath.join(image.cwd, layer.created_by.removesuffix(" # buildkit").split()[-1])
        folder = posixpath.normpath(folder.removesuffix("/uvicorn"))
        if any(one.startswith(folder) for one in path):
            return True
    return False


def advice(image, path):
    if path not in image.files:
        return "Deleting a file only hides it: the earlier layer still has it. Keep it out with .dockerignore."
    if path.endswith("Dockerfile"):
        return "`COPY . .` copies the Dockerfile too, with its comments. Remove the key from it."
    return "Keep this file out with .dockerignore. A pattern starts at the folder orders, so `*.env` does not match in subfolders."


def is_root(user):
    return user.partition(":")[0] in ("", "0", "root")


def words(command):
    return re.findall(r"[\w.:/-]+", command)
