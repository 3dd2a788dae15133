    cache: maven
- run: mvn -B verify
