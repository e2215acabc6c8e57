# Runs `go vet` on the packages that these files belong to.
#
#     sh xtask/vet.sh FILE…
#
# Some packages compile only together with files from other folders, so this works in a copy, and completes them there.
set -e
copy=$(mktemp -d)
trap 'rm -r "$copy"' EXIT
tar -cf - lab/adapters/go lab/examples/go "$@" | tar -xf - -C "$copy"
adapters=$copy/lab/adapters/go
examples=$copy/lab/examples/go
cp "$examples/raft/persister.go" "$examples/compact"
cp -R "$adapters/raftlab" "$examples"
sed 's/^package raft$/package main/' "$examples/raft/trace.go" > "$copy/tests/trace/loggers/trace.go"

# Go from conda-forge looks for conda's C compiler, and these packages need none.
export CGO_ENABLED=0
status=0
for folder in $(printf '%s\n' "$@" | sed 's|/[^/]*$||' | sort -u); do
    echo "in $folder:"
    if [ "$folder" = lab/adapters/go/mit ]; then
        # This adapter compiles only inside a lab, in a build that patches the lab and Go's library. So this runs the script
        # of `raft-lab adapter go` in the example lab, with `go vet` in place of `go build`.
        # Its findings name temporary copies of the files.
        # `go vet` needs the folders of the packages to exist, although the script only overlays their files.
        mkdir -p "$examples/labrpc/raftlab/server"
        {
            cat "$adapters/mit/begin.sh"
            echo 'cp -R "$1/raftlab" "$1/mit" "$work"'
            sed 's/^go build /go vet /; s/ -o raft-server / "$labrpc" /' "$adapters/mit/build.sh"
        } | (cd "$examples/raft" && sh -s "$adapters") || status=1
    else
        # With a list of files, it also works outside a module.
        (cd "$copy/$folder" && go vet ./*.go) || status=1
    fi
done
exit $status
