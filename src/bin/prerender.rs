//! Writes the content of the site's pages to a JSON file, for `xtask/site.mjs`. The first argument is the output file, and any further
//! arguments are translation catalogs. The content is written in English and in the language of each catalog.

fn main() -> Result<(), String> {
    #[cfg(not(target_arch = "wasm32"))]
    {
        let mut files = std::env::args().skip(1);
        let file = files.next().ok_or("name the file to write")?;
        let read =
            |file| std::fs::read_to_string(&file).map_err(|error| format!("can't read {file}: {error}"));
        let catalogs = [Ok(String::new())].into_iter().chain(files.map(read)).collect::<Result<_, _>>()?;
        let json = serde_json::to_vec(&raft_playground::prerender::contents(catalogs))
            .map_err(|error| error.to_string())?;
        std::fs::write(&file, json).map_err(|error| format!("can't write {file}: {error}"))?;
    }
    Ok(())
}
